import { messageOf } from '@tribune/platform/coded-error';
import type { Answer, SrvData } from 'dns-packet';
import type { Case, Part } from './cases';
import { query, type Endpoint } from './dns-query';

/** The data of an answer's records, or else a response code or what was wrong with the response. */
export type Observation = readonly string[] | string;

/** Asks the question of a case, and reduces the response to what the contract prescribes. */
export async function observe(server: Endpoint, domain: string, [, name, type, , options]: Case): Promise<Observation> {
  try {
    const { rcode, answers = [], authorities = [] } = await query(server, name, type, options);
    const isNegative = rcode === 'NXDOMAIN' || (rcode === 'NOERROR' && answers.length === 0);
    if (isNegative && !authorities.some((record) => record.type === 'SOA')) return `${rcode} without an SOA record`;
    if (rcode !== 'NOERROR') return rcode;
    const owners = [name, ...answers.flatMap((record) => (record.type === 'CNAME' ? [record.data] : []))];
    const stray = answers.find((record) => !owners.some((owner) => owner.toLowerCase() === record.name.toLowerCase()));
    if (stray) return `a record of ${stray.name}`;
    const records = new Set<string>();
    for (const record of answers)
      records.add(record.type === 'SRV' ? await instanceOf(server, domain, record.data) : dataOf(record));
    return [...records];
  } catch (error) {
    return messageOf(error);
  }
}

function dataOf(record: Answer): string {
  switch (record.type) {
    case 'A':
    case 'AAAA':
    case 'CNAME':
    case 'PTR':
      return record.data.toLowerCase();
    case 'TXT':
      return [record.data].flat().join('');
    default:
      return record.type;
  }
}

/** A gateway chooses the target's name, so only its address counts. */
async function instanceOf(server: Endpoint, domain: string, { weight, port, target }: SrvData): Promise<string> {
  const types = target.toLowerCase().endsWith(`.${domain}`) ? (['A', 'AAAA'] as const) : [];
  for (const type of types) {
    const { rcode, answers: [address] = [] } = await query(server, target, type);
    if (rcode !== 'NOERROR') throw new Error(`${rcode} for the target ${target}`);
    if (address) return `${weight} ${port} ${dataOf(address)}`;
  }
  return `${weight} ${port} ${target.toLowerCase()}`;
}

function fits(pattern: string, record: string): boolean {
  const [start = '', end] = pattern.split('*');
  return end === undefined ? record === start : record.startsWith(start) && record.endsWith(end);
}

export function satisfies([, , , expected, { pick, optional = [] } = {}]: Case, seen: Observation): boolean {
  if (typeof expected === 'string' || typeof seen === 'string') return seen === expected;
  const isComplete = pick ? seen.length > 0 : expected.every((pattern) => seen.some((record) => fits(pattern, record)));
  return isComplete && seen.every((record) => [...expected, ...optional].some((pattern) => fits(pattern, record)));
}

/** Whether a resolver would take it for the truth, instead of asking again. */
export const isDefinite = (seen: Observation): boolean => typeof seen !== 'string' || /^(NXDOMAIN|NOERROR)/.test(seen);

/** After these response codes, a resolver asks another gateway. */
export const isRefusal = (seen: Observation): boolean => seen === 'SERVFAIL' || seen === 'REFUSED';

/** Whether a gateway that lacks this optional part may respond so. A node's name exists without `metadata`, but has no TXT record. */
export const isLackOf = (part: Part, seen: Observation): boolean =>
  isRefusal(seen) || (part === 'metadata' && typeof seen !== 'string' && seen.length === 0);

const SHOWN_MAX = 3;

export function shown(seen: Observation): string {
  if (typeof seen === 'string') return seen;
  const more = seen.length > SHOWN_MAX ? ` and ${seen.length - SHOWN_MAX} more` : '';
  return seen.length === 0 ? 'no records' : `[${seen.slice(0, SHOWN_MAX).join(', ')}${more}]`;
}
