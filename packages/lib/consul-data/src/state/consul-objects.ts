import type { PackedMap, PackedValue } from '@tribune/formats/msgpack';
import {
  AUTOPILOT_SETTING,
  autopilotJson,
  autopilotRequest,
  encodeJson,
  float64,
  list,
  optional,
  preparedQuery,
  record,
  sessionRequest,
  text,
  type ParsedObject,
  type ValueOf,
} from '@tribune/http-api';
import {
  CHOSEN_ADDRESSES,
  PEER_ADDRESS,
  peerAddressName,
  PREPARED_QUERY,
  VIRTUAL_ADDRESS,
  type KvEntry,
  type Session,
} from '@tribune/model';
import type { CoordinateRow, EntryRow, SettingRow } from '@tribune/state-store';
import { ArchiveError } from '../archive/archive-error';
import {
  inDefaultTenant,
  inPartition,
  isDefaultTenant,
  isQualified,
  qualify,
  tenant,
  unscoped,
  type Local,
  type StoredName,
  type Tenant,
} from '@tribune/tenancy';
import { bytesOf, indexesOf, indexOf, jsonOf, membersOf, objectOf, readAs, textOf, uint64Of } from './consul-json';
import { isOfEnterprise, tenantIn, validName } from './consul-tenants';
import { namesOtherTenant } from '../forms/community-edition';

/** Consul's `DirEntry`. Undefined: the key is not text, so that no request could name it here. */
export function kvEntryOf(value: PackedValue): KvEntry | undefined {
  const entry = membersOf(value, 'KVS');
  const key = textOf(entry, 'Key');
  if (key.includes('\ufffd') && !Buffer.from(key).equals(bytesOf(entry, 'Key'))) return undefined;
  return {
    key: qualify(tenantIn(entry), key),
    value: bytesOf(entry, 'Value'),
    flags: uint64Of(entry, 'Flags'),
    lockIndex: indexOf(entry, 'LockIndex'),
    session: textOf(entry, 'Session'),
    ...indexesOf(entry),
  };
}

export function sessionOf(value: PackedValue): Session {
  const {
    olderChecks,
    partition: _partition,
    namespace: _namespace,
    ...given
  } = readAs(sessionRequest, jsonOf(value), 'Session');
  const behavior = given.behavior || 'release';
  if (behavior !== 'release' && behavior !== 'delete') throw new ArchiveError(`Session.Behavior is ${behavior}`);
  // A request may mean seconds; this is always nanoseconds.
  const members = membersOf(value, 'Session');
  const session: Local<Session> = {
    ...given,
    behavior,
    lockDelayNs: indexOf(members, 'LockDelay'),
    nodeChecks: given.nodeChecks ?? olderChecks,
  };
  return sessionIn(tenantIn(members), session, isOfEnterprise(members) || !isDefaultTenant(tenantIn(members)));
}

/** The community edition stores the namespace of a service check, but ignores it. */
function sessionIn(own: Tenant, session: Local<Session>, readsNamespaces: boolean): Session {
  const serviceChecks = session.serviceChecks?.map(({ id, namespace }) => ({
    id: qualify(tenant(own.partition, (readsNamespaces && namespace) || own.namespace), id),
    namespace,
  }));
  return {
    ...session,
    node: inPartition(own.partition, session.node),
    nodeChecks: session.nodeChecks?.map(unscoped) ?? null,
    serviceChecks: serviceChecks ?? null,
    ...(!isDefaultTenant(own) && { tenant: own }),
  };
}

const coordinates = list(
  record('Coordinate', {
    Node: text,
    Segment: text,
    Partition: text,
    Coord: optional(record('Coordinate', { Vec: list(float64), Error: float64, Adjustment: float64, Height: float64 })),
  }),
);

export function coordinatesOf(value: PackedValue): readonly CoordinateRow[] {
  return (readAs(coordinates, jsonOf(value), 'CoordinateBatchUpdate') ?? []).flatMap(
    ({ Node, Segment, Partition, Coord }) =>
      Coord
        ? [
            {
              node: inPartition(tenant(validName('Partition', Partition)).partition, Node),
              segment: Segment,
              vec: Coord.Vec ?? [],
              error: Coord.Error,
              adjustment: Coord.Adjustment,
              height: Coord.Height,
            },
          ]
        : [],
  );
}

/** A prepared query. */
export function queryOf(value: PackedValue): EntryRow {
  const { CreateIndex, ModifyIndex, ...query } = readQuery(objectOf(value, 'PreparedQuery'));
  return {
    kind: PREPARED_QUERY,
    name: unscoped(query.ID),
    value: JSON.stringify(query),
    session: query.Session,
    createIndex: Number(CreateIndex),
    modifyIndex: Number(ModifyIndex),
  };
}

/** The members that name the tenant of a query's target are read only if they name another one than the default. */
const readQuery = (json: ParsedObject): ValueOf<typeof preparedQuery> =>
  readAs(preparedQuery, json, 'PreparedQuery', namesOtherTenant(json));

/** Consul stores how far a virtual address is from the start of its range. */
export function offsetIn(members: PackedMap): number {
  const address = bytesOf(members, 'IP');
  if (address.length < 4) throw new ArchiveError('a virtual address is cut off');
  return address.readUInt32BE(address.length - 4);
}

export const addressAt = (offset: number): string =>
  [240 + (offset >>> 24), (offset >>> 16) & 255, (offset >>> 8) & 255, offset & 255].join('.');

/** What peered clusters have exported. They send it again as soon as they are connected. */
export const FROM_PEERS = 'registrations from peerings';

/** The service of a virtual address, in lower case, and the peer that exports it. */
function ownerOfAddress(members: PackedMap): { readonly service: StoredName; readonly peer: string } {
  const service = membersOf(members.get('Service'), 'ServiceVirtualIP.Service');
  // Before 1.13 the name was not in a structure of its own.
  const named = service.has('ServiceName') ? membersOf(service.get('ServiceName'), 'ServiceName') : service;
  return { service: qualify(tenantIn(named), textOf(named, 'Name').toLowerCase()), peer: textOf(service, 'Peer') };
}

/** The virtual addresses that were chosen for a service, which is in lower case; a text names one that has no place here. */
export function chosenAddressesOf(
  members: PackedMap,
): { readonly service: StoredName; readonly addresses: readonly string[] } | string {
  const { service, peer } = ownerOfAddress(members);
  if (peer !== '') return FROM_PEERS;
  return { service, addresses: readAs(list(text), jsonOf(members.get('ManualIPs') ?? null), 'ServiceVirtualIP') ?? [] };
}

/** The virtual address of a service, and those that were chosen for it; a text names one that has no place here. */
export function virtualAddressesOf(value: PackedValue): readonly EntryRow[] | string {
  const members = membersOf(value, 'ServiceVirtualIP');
  const { service, peer } = ownerOfAddress(members);
  const address = JSON.stringify(addressAt(offsetIn(members)));
  const own = { kind: VIRTUAL_ADDRESS, name: service, value: address, session: '', ...indexesOf(members) };
  if (peer !== '' && !isQualified(service))
    return [{ ...own, kind: PEER_ADDRESS, name: peerAddressName(inDefaultTenant(peer), service) }];
  const chosen = chosenAddressesOf(members);
  if (typeof chosen === 'string') return chosen;
  const choice = JSON.stringify({ addresses: chosen.addresses, since: own.createIndex });
  return chosen.addresses.length === 0 ? [own] : [own, { ...own, kind: CHOSEN_ADDRESSES, value: choice }];
}

/** The configuration of autopilot, which is the only setting of a datacenter. */
export function autopilotOf(value: PackedValue): SettingRow {
  const config = readAs(autopilotRequest, objectOf(value, 'Autopilot'), 'Autopilot');
  return {
    name: AUTOPILOT_SETTING,
    value: encodeJson(autopilotJson(config)),
    createIndex: Number(config.CreateIndex),
    modifyIndex: Number(config.ModifyIndex),
  };
}
