import type { PackedMap } from '@tribune/formats/msgpack';
import type { EntryRow } from '@tribune/state-store';
import { RECORD, rowsOf } from './consul-rows';
import { isOfOtherTenant } from './consul-tenants';

/** What a secondary datacenter copies, besides configuration entries, by the type of its record in a snapshot. */
const TYPES = { token: 17, policy: 19, role: 23, root: RECORD.certificates } as const;

/** The row of an object in an answer of Consul's servers, as an import would store it. Undefined if it has no place here. */
export function replicatedRow(kind: keyof typeof TYPES, members: PackedMap): EntryRow | undefined {
  if (isOfOtherTenant(members)) return undefined;
  const rows = rowsOf({ type: TYPES[kind], value: members, lastIndex: 0 });
  const [delta] = typeof rows === 'string' ? [] : rows;
  return delta?.table === 'entries' ? delta.row : undefined;
}
