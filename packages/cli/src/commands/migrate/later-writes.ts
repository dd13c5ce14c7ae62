import { HttpFailure } from '@tribune/agent-client/failure';
import type { HttpClient } from '@tribune/agent-client/http-client';
import type { Difference } from '@tribune/consul-data';
import { proxyDestination } from '@tribune/model';
import type { Event } from '../events/event-rows';
import { PAGE_MAX } from '../events/read-events';
import type { DatacenterState } from './datacenter-state';

/** Returns those differences of a cluster from its earlier state that its own writes since then have caused. */
export async function laterWrites(
  differences: readonly Difference[],
  earlier: DatacenterState,
  client: HttpClient,
): Promise<ReadonlySet<Difference>> {
  const written = differences.filter(({ writtenAt }) => writtenAt > earlier.index);
  const missing = differences.filter(({ onlyIn, writtenAt }) => onlyIn === 'first' && writtenAt <= earlier.index);
  const direct = [...written, ...(await inHistory(missing, earlier.index, client))];
  const followers = differences.filter((one) => followsLink(one, direct) || followsService(one, direct, earlier));
  return new Set([...direct, ...followers]);
}

/** A record that is missing, but has an event after the index, was there and has been deleted. Consul has no history. */
async function inHistory(
  missing: readonly Difference[],
  index: number,
  client: HttpClient,
): Promise<readonly Difference[]> {
  const open = new Map(missing.map((one) => [recordOf(one), one]));
  const found: Difference[] = [];
  for (let cursor: string | undefined; open.size > 0;) {
    const page = await client.ask('GET /v1/events', { cursor, limit: PAGE_MAX }).catch(unlessWithoutHistory);
    const later = page?.Events.filter(({ Revision }) => Revision > index) ?? [];
    for (const record of later.filter(({ Step }) => !Step).map(recordOfEvent)) {
      if (open.has(record)) found.push(open.get(record)!);
      open.delete(record);
    }
    cursor = page?.Next;
    if (cursor === undefined || later.length < page!.Events.length) break;
  }
  return found;
}

function unlessWithoutHistory(error: unknown): undefined {
  if (error instanceof HttpFailure && error.status !== undefined) return undefined;
  throw error;
}

const recordOf = ({ kind, name, entry }: Difference): string =>
  entry ? `${entry.kind}/${entry.name}` : `${kind}/${name}`;

function recordOfEvent({ Subject, Node, ServiceID, CheckID, SessionID }: Event): string {
  if (SessionID) return `session/${SessionID}`;
  if (CheckID) return `check/${Node}/${CheckID}`;
  return ServiceID ? `service/${Node}/${ServiceID}` : Subject;
}

/** Tokens and roles show the present names of their policies and roles, and only those that still exist. */
function followsLink({ entry, fields }: Difference, written: readonly Difference[]): boolean {
  if (!entry || fields.length === 0 || !fields.every((field) => /^(Policies|Roles)\b/.test(field))) return false;
  return written.some(({ kind, name }) => /^ACL (policy|role)$/.test(kind) && entry.value.includes(name));
}

/** A virtual address has no history. It is released with the last instance, proxy or configuration entry of its service. */
function followsService(
  { kind, name, onlyIn }: Difference,
  written: readonly Difference[],
  { tables }: DatacenterState,
): boolean {
  if (kind !== 'virtual address' || onlyIn !== 'first') return false;
  const instances = [...tables.services.rows()].filter((row) => row.service === name || proxyDestination(row) === name);
  const names = new Set(instances.map(({ node, id }) => `${node}/${id}`));
  return written.some((one) => {
    if (one.kind === 'service') return names.has(one.name);
    if (one.kind === 'terminating-gateway') return one.entry?.value.includes(JSON.stringify(name));
    return one.kind.startsWith('service-') && one.name === name;
  });
}
