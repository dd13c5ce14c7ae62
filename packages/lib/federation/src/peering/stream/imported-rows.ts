import { containsQualified } from '@tribune/config-entry';
import { decodeJson, importedHealthRecord } from '@tribune/http-api';
import { endpointOf, type Endpoint } from '@tribune/mesh';
import {
  checkIn,
  identifiedService,
  movedTo,
  partitionOfName,
  PEER_EXPORTS,
  peerInServerName,
  peerInstances,
  type CheckServiceNode,
  type HealthCheck,
  type PeerMesh,
  type PeerService,
} from '@tribune/model';
import type { InstanceRecord } from '@tribune/protocol';
import { hasTenants, healthOf, type EntryRow, type ReadTables } from '@tribune/state-store';
import {
  DEFAULT_TENANT,
  inDefaultTenant,
  inPartition,
  isQualified,
  localName,
  qualify,
  qualifyLike,
  unscoped,
  type Local,
  type StoredName,
} from '@tribune/tenancy';
import { exportedName, importedName } from './exported-name';
import { sidecarOf, storedSidecarOf } from './imports';

/** An entry to write, or to delete if it has no value. */
export interface ImportedEntry {
  readonly kind: string;
  readonly name: StoredName;
  readonly value?: string;
}

/** What has to be written so that a service of a peer has these instances. */
export function instanceEntries(
  tables: ReadTables,
  peer: string,
  { service, instances }: { readonly service: string; readonly instances: readonly InstanceRecord[] },
): readonly ImportedEntry[] {
  const kind = peerInstances(peer, service);
  const wanted = new Map(instances.map((one) => [nameOf(one), JSON.stringify(storedRecord(one))]));
  const stored = new Map(tables.entries.ofKind(kind).map(({ name, value }) => [name, value]));
  return [
    ...[...wanted]
      .filter(([name, value]) => stored.get(name) !== value)
      .map(([name, value]) => ({ kind, name, value })),
    ...[...stored.keys()].filter((name) => !wanted.has(name)).map((name) => ({ kind, name })),
  ];
}

/** The names of the services of a peer. All that belongs to others is deleted. */
export function serviceEntries(
  tables: ReadTables,
  peer: StoredName,
  names: readonly string[],
): readonly ImportedEntry[] {
  const kinds = new Set(names.flatMap((name) => [name, sidecarOf(name)]).map((name) => peerInstances(peer, name)));
  const value = JSON.stringify(names);
  const isNew = tables.entries.get(PEER_EXPORTS, peer)?.value !== value;
  const others = tables.entries.ofKinds(peerInstances(peer)).filter(({ kind }) => !kinds.has(kind));
  return [
    ...(isNew ? [{ kind: PEER_EXPORTS, name: peer, value }] : []),
    ...others.map(({ kind, name }) => ({ kind, name })),
  ];
}

/** Everything that was imported from a peer. */
export const allImported = ({ entries }: ReadTables, peer: StoredName): readonly ImportedEntry[] =>
  [...entries.spellings(PEER_EXPORTS, peer), ...entries.ofKinds(peerInstances(peer))].map(({ kind, name }) => ({
    kind,
    name,
  }));

/** Returns the stored names of a peer's services, or undefined as long as it has told nothing. Rows keep the peer's own names. */
export function importedNames(tables: ReadTables, peer: StoredName): readonly StoredName[] | undefined {
  const row = tables.entries.get(PEER_EXPORTS, peer);
  const names = row && (JSON.parse(row.value) as string[]);
  if (!names || !hasTenants(tables)) return names?.map(inDefaultTenant);
  return names.filter((name) => !isQualified(name)).map((name) => importedName(partitionOfName(peer), name));
}

/** The kind of the entries that hold the instances of a peer's service. */
export const instancesKind = (peer: string, service: StoredName): string => peerInstances(peer, exportedName(service));

const known = new WeakMap<EntryRow, CheckServiceNode>();
const knownWithTenants = new WeakMap<EntryRow, CheckServiceNode>();

/** The instances of a service of a peer. With tenants, they are in the partition of the peering. */
export function importedInstances(
  tables: ReadTables,
  peer: StoredName,
  service: StoredName,
): readonly CheckServiceNode[] {
  const isQualifying = hasTenants(tables);
  const instances = isQualifying ? knownWithTenants : known;
  return tables.entries.ofKind(instancesKind(peer, service)).flatMap((row) => {
    if (instances.has(row)) return instances.get(row)!;
    // A peer must not choose a tenant here by sending a stored name.
    if (isQualifying && containsQualified(row.value)) return [];
    const instance = isQualifying ? withStoredNames(instanceIn(row), partitionOfName(peer)) : instanceIn(row);
    instances.set(row, instance);
    return instance;
  });
}

function withStoredNames({ node, service, checks }: Local<CheckServiceNode>, partition: string): CheckServiceNode {
  const nodeName = inPartition(partition, node.node);
  const name = importedName(partition, service.service);
  const local = (exported: unknown): string =>
    localName(importedName(partition, typeof exported === 'string' ? exported : ''));
  const stored = (exported: string): StoredName => qualifyLike(name, local(exported));
  const proxy = service.proxy && {
    ...service.proxy,
    DestinationServiceName: local(service.proxy['DestinationServiceName']),
    DestinationServiceID: local(service.proxy['DestinationServiceID']),
  };
  const storedCheck = (check: Local<HealthCheck>): HealthCheck =>
    check.serviceId === ''
      ? { ...checkIn(DEFAULT_TENANT, check), node: nodeName, checkId: inPartition(partition, check.checkId) }
      : {
          ...check,
          node: nodeName,
          checkId: stored(check.checkId),
          serviceId: stored(check.serviceId),
          serviceName: name,
        };
  return {
    node: { ...node, node: nodeName },
    service: { ...service, node: nodeName, id: stored(service.id), service: name, proxy },
    checks: checks.map(storedCheck),
  };
}

/** How the proxies here reach the services of a peer, which its mesh gateways tell. */
export function importedMesh(
  tables: ReadTables,
  peer: StoredName,
): Pick<PeerMesh, 'gateways' | 'services' | 'ownName'> {
  const services: PeerService[] = [];
  const gateways = new Map<string, Endpoint>();
  let ownName = '';
  for (const name of importedNames(tables, peer) ?? []) {
    const [row] = tables.entries.ofKind(instancesKind(peer, storedSidecarOf(name)));
    const { SNI, SpiffeID = [], Protocol = 'tcp' } = row ? peerMetaIn(row) : {};
    if (!SNI?.[0]) continue;
    ownName = peerInServerName(SNI[0]);
    const others = SpiffeID.map((id) => serviceIn(id, peer, tables)).filter((other) => other !== '' && other !== name);
    const own = importedInstances(tables, peer, storedSidecarOf(name)).map((one) =>
      endpointOf(one, { isRemote: true }),
    );
    const isDown = !own.some(({ isHealthy }) => isHealthy);
    services.push({
      name,
      protocol: Protocol || 'tcp',
      ...(others.length > 0 && { others }),
      ...(isDown && { isDown }),
    });
    // All services have the same gateways, and each works if it does so for one of them.
    for (const gateway of own) {
      const place = `${gateway.address}:${gateway.port}`;
      if (gateway.isHealthy || !gateways.has(place)) gateways.set(place, gateway);
    }
  }
  return { ownName, gateways: [...gateways.values()], services };
}

/** Returns the stored name of the peer's service with this identity, or '' if it is none. */
function serviceIn(identity: string, peer: StoredName, tables: ReadTables): StoredName {
  const service = identifiedService(identity) ?? '';
  return service !== '' && hasTenants(tables)
    ? movedTo(partitionOfName(peer), service)
    : qualify(DEFAULT_TENANT, localName(service));
}

interface PeerMeta {
  readonly SNI?: readonly string[];
  readonly SpiffeID?: readonly string[];
  readonly Protocol?: string;
}

const peerMetaIn = ({ value }: EntryRow): PeerMeta =>
  (JSON.parse(value) as { readonly Service?: { readonly Connect?: { readonly PeerMeta?: PeerMeta } } }).Service?.Connect
    ?.PeerMeta ?? {};

const nameOf = ({ Node = {}, Service = {} }: InstanceRecord): StoredName =>
  unscoped(`${String(Node['Node'])}/${String(Service['ID'] ?? Service['Service'])}`);

/** Indexes and the name of the peer change with who sends it, and say nothing here. */
function storedRecord({ Node = {}, Service = {}, Checks = [] }: InstanceRecord): InstanceRecord {
  const own = ({ RaftIndex: _index, PeerName: _peer, ...record }: Readonly<Record<string, unknown>>) => record;
  // In Consul, maintenance is a status of its own here. Who sees it is to leave the instance alone.
  const check = (one: Readonly<Record<string, unknown>>) =>
    one['Status'] === 'maintenance' ? { ...own(one), Status: 'critical' } : own(one);
  return { Node: own(Node), Service: own(Service), Checks: Checks.map(check) };
}

const instanceIn = (row: EntryRow): CheckServiceNode =>
  healthOf(decodeJson(row.value, importedHealthRecord, false), row);
