import { CHOSEN_ADDRESSES, VIRTUAL_ADDRESS, VIRTUAL_ADDRESS_POOL } from '@tribune/model';
import type { Command, ReadTables } from '@tribune/state-store';
import type { PackedValue } from '@tribune/platform/msgpack';
import type { StoredName } from '@tribune/tenancy';
import { membersOf, textOf } from './consul-json';
import { chosenAddressesOf } from './consul-objects';

/** Which internal formats Consul's servers use; and virtual addresses that somebody has chosen. */
const FORMATS = 31;
const CHOICE = 43;
/** From this format on, services have virtual addresses. */
const VIRTUAL_ADDRESSES = 'virtual-ips';

export const isVirtualRequest = (type: number): boolean => type === FORMATS || type === CHOICE;

/** What a request does to the virtual addresses of services. A text names an object that has no place here. */
export function virtualCommands(type: number, value: PackedValue, tables: ReadTables): readonly (Command | string)[] {
  if (type === CHOICE) return choiceCommands(value, tables);
  const entry = membersOf(membersOf(value, 'SystemMetadata').get('Entry'), 'SystemMetadata.Entry');
  const { kind, name } = VIRTUAL_ADDRESS_POOL;
  const isFirst = textOf(entry, 'Key') === VIRTUAL_ADDRESSES && !tables.entries.get(kind, name);
  return isFirst ? [{ type: 'entry-set', kind, name, value: '0' }] : [];
}

/** An address belongs to one service. One without an address of its own gets none. */
function choiceCommands(value: PackedValue, { entries }: ReadTables): readonly (Command | string)[] {
  const chosen = chosenAddressesOf(membersOf(value, 'ServiceVirtualIP'));
  if (typeof chosen === 'string') return [chosen];
  const { service, addresses } = chosen;
  const own = entries.get(VIRTUAL_ADDRESS, service);
  if (!own) return [];
  const set = (name: StoredName, content: object): Command => ({
    ...{ type: 'entry-set', kind: CHOSEN_ADDRESSES, name },
    value: JSON.stringify(content),
  });
  const others = entries.ofKind(CHOSEN_ADDRESSES).flatMap((row) => {
    const before = JSON.parse(row.value) as { readonly addresses: readonly string[]; readonly since: number };
    const kept = before.addresses.filter((address) => !addresses.includes(address));
    const isTouched = row.name !== service && kept.length < before.addresses.length;
    return isTouched ? [set(row.name, { ...before, addresses: kept })] : [];
  });
  return [...others, set(service, { addresses: [...addresses].sort(), since: own.createIndex })];
}
