import type { PackedMap } from '@tribune/formats/msgpack';
import {
  CHOSEN_ADDRESSES,
  LINKED_ADDRESSES,
  PEER_ADDRESS,
  peerAddressName,
  VIRTUAL_ADDRESS,
  VIRTUAL_ADDRESS_POOL,
  VIRTUAL_ADDRESS_TAG,
  type InstanceDraft,
  type ServiceInstance,
} from '@tribune/model';
import {
  connectTarget,
  isPlainInstance,
  namedServices,
  servicesBehind,
  TERMINATING_GATEWAY,
  type Command,
  type EntryRow,
} from '@tribune/state-store';
import { inDefaultTenant, lowerCased, type StoredName } from '@tribune/tenancy';
import { addressAt, chosenAddressesOf } from './consul-objects';
import type { EntryContent, ReplayStep } from './replay-step';

// Consul assigns and releases virtual addresses by other rules than Tribune's state machine, so the replay does that itself.

/** A service with such an entry has an address. */
const ADDRESSED_KINDS = [
  'service-defaults',
  'service-resolver',
  'service-router',
  'service-splitter',
  'service-intentions',
];
const LINKED_TAG = `${VIRTUAL_ADDRESS_TAG}:`;

const hasLinkedAddresses = ({ tables }: ReplayStep): boolean =>
  tables.entries.get(LINKED_ADDRESSES.kind, LINKED_ADDRESSES.name) !== undefined;

/** Returns undefined while Consul assigns no addresses. */
function assign(step: ReplayStep, service: StoredName, kind = VIRTUAL_ADDRESS): string | undefined {
  const { entries } = step.tables;
  const name = kind === VIRTUAL_ADDRESS ? lowerCased(service) : service;
  const existing = entries.get(kind, name);
  if (existing) return JSON.parse(existing.value) as string;
  const pool = entries.get(VIRTUAL_ADDRESS_POOL.kind, VIRTUAL_ADDRESS_POOL.name);
  if (!pool) return undefined;
  const { freeAddress } = step.notes;
  const next = Number(pool.value) + 1;
  if (freeAddress === undefined) step.set({ ...pool, value: String(next) });
  const address = freeAddress ?? addressAt(next);
  step.note({ freeAddress: undefined });
  step.set({ kind, name, value: JSON.stringify(address) });
  return address;
}

/** The service's sidecars do not keep the address. `keeps` says whether the entry of a terminating gateway does. */
function release(step: ReplayStep, service: StoredName, keeps: (gateway: EntryRow) => boolean): void {
  const { entries, services } = step.tables;
  const row = entries.get(VIRTUAL_ADDRESS, lowerCased(service));
  if (!row || services.hasNamed(service) || ADDRESSED_KINDS.some((kind) => entries.named(kind, service))) return;
  if (hasLinkedAddresses(step) && entries.ofKind(TERMINATING_GATEWAY).some(keeps)) return;
  step.remove(row);
  step.remove(entries.get(CHOSEN_ADDRESSES, row.name));
  step.note({ freeAddress: JSON.parse(row.value) as string });
}

const leadsTo = (gateway: EntryRow, service: string): boolean => servicesBehind(gateway).has(service.toLowerCase());

/** Runs a command that can remove instances. */
export function runOnCatalog(step: ReplayStep, command: Command): void {
  const { transaction } = step;
  const before = transaction.deltas.length;
  step.run(command);
  const lastRemoved = new Map<string, ServiceInstance>();
  for (const { table, op, row } of transaction.deltas.slice(before)) {
    if (op === 'delete' && table === 'entries' && row.kind === VIRTUAL_ADDRESS) transaction.putEntry(row);
    if (op !== 'delete' || table !== 'services') continue;
    lastRemoved.delete(lowerCased(row.service));
    lastRemoved.set(lowerCased(row.service), row);
  }
  for (const instance of lastRemoved.values()) {
    const keeps = (gateway: EntryRow): boolean =>
      leadsTo(gateway, instance.service) || (leadsTo(gateway, '*') && isPlainInstance(instance));
    release(step, instance.service, keeps);
  }
}

/** Assigns the addresses that an instance needs before it is written. A terminating gateway is tagged with those of its services. */
export function addressed<Instance extends InstanceDraft>(step: ReplayStep, instance: Instance): Instance {
  const target = connectTarget(instance);
  if (target) assign(step, target);
  const isGateway = instance.kind === TERMINATING_GATEWAY && hasLinkedAddresses(step);
  const entry = isGateway ? step.tables.entries.named(TERMINATING_GATEWAY, instance.service) : undefined;
  if (!entry) return instance;
  return { ...instance, taggedAddresses: { ...instance.taggedAddresses, ...linkedAddresses(step, entry) } };
}

/** An instance that was imported from a peer has no row here, but its service takes an address. */
export function addressImported(step: ReplayStep, peer: string, instance: InstanceDraft): void {
  const target = connectTarget(instance);
  if (target) assign(step, peerAddressName(inDefaultTenant(peer), target), PEER_ADDRESS);
}

/** Even the wildcard gets an address. */
const linkedAddresses = (step: ReplayStep, { name, value }: EntryContent): ServiceInstance['taggedAddresses'] =>
  Object.fromEntries(
    namedServices(name, value).map((one) => [LINKED_TAG + one, { address: assign(step, one) ?? '', port: 0 }]),
  );

/** Updates the addresses before a configuration entry takes the place of `former`. */
export function addressEntry(step: ReplayStep, entry: EntryContent, former: EntryRow | undefined): void {
  if (ADDRESSED_KINDS.includes(entry.kind) && !entry.name.includes('*')) assign(step, entry.name);
  if (entry.kind !== TERMINATING_GATEWAY || !hasLinkedAddresses(step)) return;
  const { services } = step.tables;
  const linked = linkedAddresses(step, entry);
  for (const { createIndex: _created, modifyIndex: _modified, ...instance } of services.named(entry.name)) {
    const own = Object.entries(instance.taggedAddresses ?? {}).filter(([tag]) => !tag.startsWith(LINKED_TAG));
    const service = { ...instance, taggedAddresses: { ...Object.fromEntries(own), ...linked } };
    step.run({ type: 'txn', operations: [{ kind: 'service', verb: 'set', node: instance.node, service, index: 0 }] });
  }
  // While the gateway has instances, its former services keep their addresses.
  if (!former || services.hasNamed(entry.name)) return;
  for (const service of namedServices(former.name, former.value))
    if (!linked?.[LINKED_TAG + service] && !services.hasConnectFor(service))
      release(step, service, (gateway) => gateway !== former && leadsTo(gateway, service));
}

/** Updates the addresses after the deletion of a configuration entry. The services of a terminating gateway keep theirs. */
export function releaseEntry(step: ReplayStep, { kind, name }: EntryRow): void {
  if (ADDRESSED_KINDS.includes(kind) && !name.includes('*')) release(step, name, (gateway) => leadsTo(gateway, name));
}

/** An address that somebody has chosen belongs to one service. One without an address of its own gets none. */
export function replayChoice(step: ReplayStep, request: PackedMap): void {
  const chosen = chosenAddressesOf(request);
  if (typeof chosen === 'string') return step.leaveOut(chosen);
  const { service, addresses } = chosen;
  if (!step.tables.entries.get(VIRTUAL_ADDRESS, service)) return;
  for (const row of step.tables.entries.ofKind(CHOSEN_ADDRESSES)) {
    const kept = addressesIn(row).filter((address) => !addresses.includes(address));
    if (row.name !== service) choose(step, row.name, kept);
  }
  choose(step, service, addresses.toSorted());
}

const addressesIn = (row: EntryRow | undefined): readonly string[] =>
  row ? (JSON.parse(row.value) as { readonly addresses: readonly string[] }).addresses : [];

/** Consul has both kinds of addresses in one record, so the two rows have the same indexes. */
function choose(step: ReplayStep, service: StoredName, addresses: readonly string[]): void {
  const { transaction, tables } = step;
  const own = tables.entries.get(VIRTUAL_ADDRESS, service);
  const former = tables.entries.get(CHOSEN_ADDRESSES, service);
  if (!own || addressesIn(former).join() === addresses.join()) return;
  step.set(own);
  if (addresses.length === 0) return step.remove(former);
  const value = JSON.stringify({ addresses, since: own.createIndex });
  transaction.putEntry({ ...own, kind: CHOSEN_ADDRESSES, value, modifyIndex: transaction.index });
}
