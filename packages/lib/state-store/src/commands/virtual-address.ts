import { IpAddress } from '@tribune/platform';
import {
  DEFAULT_VIRTUAL_NETWORK,
  LINKED_ADDRESSES,
  PEER_ADDRESS,
  VIRTUAL_ADDRESS,
  VIRTUAL_ADDRESS_POOL,
  VIRTUAL_ADDRESS_TAG,
  VIRTUAL_NETWORK,
  type ServiceInstance,
} from '@tribune/model';
import { lowerCased, type StoredName } from '@tribune/tenancy';
import { namedServices } from '../queries/linked-gateways';
import { entryIndexName } from '../tables/indexes';
import { connectTarget } from '../tables/services';
import type { Transaction } from '../transaction/transaction';
import type { EntryRow } from '../view/delta';
import { entryNamed } from './any-case';
import type { Unindexed } from './command';

const COUNT_MAX = 0x0ffffffe;
/** Services with such an entry keep their address while they have no instance. */
const KINDS = ['service-defaults', 'service-resolver', 'service-router', 'service-splitter', 'service-intentions'];
/** So do the services that it leads to. */
const GATEWAY = 'terminating-gateway';

/** The instance with the virtual address of the service that it accepts mesh traffic for. */
export function withVirtualAddress(txn: Transaction, instance: Unindexed<ServiceInstance>): Unindexed<ServiceInstance> {
  const target = connectTarget(instance);
  const address = target ? assignVirtualAddress(txn, target) : undefined;
  if (address === undefined) return instance;
  const tagged = { ...instance.taggedAddresses, [VIRTUAL_ADDRESS_TAG]: { address, port: instance.port } };
  return { ...instance, taggedAddresses: tagged };
}

/** The services that have an address because of this entry. */
export function addressedBy(
  txn: Transaction,
  { kind, name, value }: Pick<EntryRow, 'kind' | 'name' | 'value'>,
): StoredName[] {
  if (kind === GATEWAY && hasLinkedAddresses(txn)) return linkedServices(name, value);
  return KINDS.includes(kind) && !name.includes('*') ? [name] : [];
}

const hasLinkedAddresses = ({ read }: Transaction): boolean =>
  read.entries.get(LINKED_ADDRESSES.kind, LINKED_ADDRESSES.name) !== undefined;

/** A wildcard is no service. */
const linkedServices = (gateway: StoredName, value: string): StoredName[] =>
  namedServices(gateway, value).filter((name) => !name.includes('*'));

export const assignVirtualAddress = (txn: Transaction, service: StoredName): string | undefined =>
  assignAddress(txn, VIRTUAL_ADDRESS, lowerCased(service));

/**
 * The address in the entry with this kind and name. Undefined while the pool does not exist, or when it is used up. Addresses are not used a
 * second time.
 */
export function assignAddress(txn: Transaction, kind: string, name: StoredName): string | undefined {
  const existing = txn.read.entries.get(kind, name);
  if (existing) return JSON.parse(existing.value) as string;
  const pool = txn.read.entries.get(VIRTUAL_ADDRESS_POOL.kind, VIRTUAL_ADDRESS_POOL.name);
  const number = Number(pool?.value ?? COUNT_MAX) + 1;
  const address = addressWith(txn, number);
  if (!pool || address === undefined) return undefined;
  txn.put('entries', { ...pool, value: String(number), modifyIndex: txn.index });
  txn.touch(entryIndexName(VIRTUAL_ADDRESS_POOL.kind));
  const indexes = { createIndex: txn.index, modifyIndex: txn.index };
  txn.put('entries', { kind, name, value: JSON.stringify(address), session: '', ...indexes });
  txn.touch(entryIndexName(kind));
  return address;
}

/** 240.0.0.1, 240.0.0.2, and so on, or those of another network. Undefined behind its end. */
function addressWith({ read }: Transaction, number: number): string | undefined {
  const chosen = read.entries.get(VIRTUAL_NETWORK.kind, VIRTUAL_NETWORK.name);
  const { network, hostMask } = IpAddress.parse(chosen ? String(JSON.parse(chosen.value)) : DEFAULT_VIRTUAL_NETWORK)!;
  const isWithin = number <= COUNT_MAX && BigInt(number) < hostMask;
  return isWithin ? network.with(network.value + BigInt(number)).address : undefined;
}

/** After a change of the network: every service that has an address gets one of the new network. */
export function renumberAddresses(txn: Transaction): void {
  const { entries } = txn.read;
  const pool = entries.get(VIRTUAL_ADDRESS_POOL.kind, VIRTUAL_ADDRESS_POOL.name);
  if (!pool) return;
  const rows = [VIRTUAL_ADDRESS, PEER_ADDRESS].flatMap((kind) => entries.ofKind(kind));
  rows.forEach((row, at) => {
    const address = addressWith(txn, at + 1);
    if (address === undefined) txn.remove('entries', row);
    else txn.put('entries', { ...row, value: JSON.stringify(address), modifyIndex: txn.index });
    txn.touch(entryIndexName(row.kind));
  });
  txn.put('entries', { ...pool, value: String(rows.length), modifyIndex: txn.index });
}

/** Removes the address of a service without instances and entries. */
export function releaseVirtualAddress(txn: Transaction, service: StoredName): void {
  const { entries, services } = txn.read;
  const row = entries.get(VIRTUAL_ADDRESS, lowerCased(service));
  if (!row || services.hasNamed(service) || services.hasConnectFor(service)) return;
  if (KINDS.some((kind) => entryNamed(txn.read, kind, service))) return;
  const isService = (name: string): boolean => name.toLowerCase() === row.name;
  if (entries.ofKind(GATEWAY).some((gateway) => addressedBy(txn, gateway).some(isService))) return;
  txn.remove('entries', row);
  txn.touch(entryIndexName(VIRTUAL_ADDRESS));
}
