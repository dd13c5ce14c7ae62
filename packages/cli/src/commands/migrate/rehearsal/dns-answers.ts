import { decode, encode, type Answer as DnsRecord, type DecodedPacket } from 'dns-packet';
import type { Answer, DnsQuestion } from './question';

/** The settings of the agent that decide what can be compared. */
export interface DnsSettings {
  readonly domain: string;
  /** `a_record_limit`; 0 for none. */
  readonly recordLimit: number;
}

/** Near these limits of a response over TCP, either program leaves out random records. */
const FULL_BYTES = 60_000;
const FULL_RECORDS = 1_024;

export async function askDns(
  exchange: (message: Uint8Array) => Promise<Uint8Array | undefined>,
  { name, type }: DnsQuestion,
  { domain, recordLimit }: DnsSettings,
): Promise<Answer> {
  const bytes = await exchange(encode({ type: 'query', questions: [{ name, type }] }));
  const response = decode(Buffer.from(bytes ?? [])) as DecodedPacket & { readonly rcode: string };
  const { answers = [], additionals = [] } = response;
  // Records of other domains come from recursors.
  const isOwn = (record: DnsRecord): boolean =>
    record.type === 'PTR' || record.name.toLowerCase().endsWith(`.${domain}`);
  const records = new Map([...answers, ...additionals].filter(isOwn).map(entryOf));
  // Of several instances with host names, a query for an address gets one.
  const isAlias = answers[0]?.type === 'CNAME' && !name.endsWith(`.node.${domain}`);
  const isFull = bytes!.length > FULL_BYTES || answers.length >= FULL_RECORDS;
  return {
    status: response.rcode === 'NOERROR' && answers.length === 0 ? 'NODATA' : response.rcode,
    records,
    isSample: isAlias || isFull || (recordLimit > 0 && answers.length === recordLimit),
  };
}

function entryOf(record: DnsRecord): readonly [string, unknown] {
  const { name, type, data, ttl } = record as DnsRecord & { readonly data: unknown; readonly ttl: number };
  const parts = typeof data === 'object' && data !== null ? Object.values(data) : [data];
  const text = parts.map(String).join(' ');
  return [`${name.toLowerCase()} ${type} ${type === 'TXT' ? text : text.toLowerCase()}`, { TTL: ttl }];
}
