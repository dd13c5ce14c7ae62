import type { PackedValue } from '@tribune/formats/msgpack';
import { registerRequest, type ParsedObject } from '@tribune/http-api';
import {
  checkIn,
  indexedCheck,
  indexedNode,
  indexedService,
  instanceIn,
  nodeIn,
  type HealthCheck,
  type InstanceDraft,
} from '@tribune/model';
import {
  checkOf,
  instanceOf,
  nodeOf,
  type Delta,
  type GivenCheck,
  type RegisterCommand,
  type Registration,
  type Unindexed,
} from '@tribune/state-store';
import { DEFAULT_TENANT, inPartition, type Local } from '@tribune/tenancy';
import { membersOf, objectOf, readAs } from './consul-json';
import { tenantIn } from './consul-tenants';

/** What is written into the catalog, as Consul's servers keep it: it was checked when it was accepted, perhaps by rules of an earlier version. */
interface Kept {
  readonly request: Registration;
  readonly checks: readonly GivenCheck[];
}

/** Members that requests do not have are ignored. */
function keptIn(value: ParsedObject): Kept {
  const request = readAs(registerRequest, value, 'Register');
  return { request, checks: [...(request.checks ?? []), request.check].filter((check) => check !== null) };
}

/** Imported from another cluster; such records belong to their peering. */
const isFromPeer = ({ request, checks }: Kept): boolean =>
  [request, request.service, ...checks].some((record) => Boolean(record?.peerName));

const healthCheckOf = (given: GivenCheck, node: string): Local<Unindexed<HealthCheck>> => ({
  ...checkOf(given, node),
  // Where requests leave out the type, it is derived; here it is what Consul shows.
  type: given.type,
});

/**
 * The rows of a registration in a snapshot: a node is written first, then again with each of its services and checks. Undefined
 * for one of a peering.
 */
export function registrationRows(value: PackedValue, lastIndex: number): readonly Delta[] | undefined {
  const kept = keptIn(objectOf(value, 'Register'));
  if (isFromPeer(kept)) return undefined;
  const { request, checks } = kept;
  // Before 1.10 nodes were written without indexes.
  const indexes = (from: { readonly createIndex: number; readonly modifyIndex: number }) => ({
    createIndex: from.createIndex || lastIndex,
    modifyIndex: from.modifyIndex || lastIndex,
  });
  const members = membersOf(value, 'Register');
  const outer = tenantIn(members);
  const { service } = request;
  const node = inPartition(outer.partition, request.node);
  if (service) {
    const row = indexedService(
      { ...instanceIn(tenantIn(members.get('Service'), outer), instanceOf(service)), node },
      indexes(service),
    );
    return [{ table: 'services', op: 'put', row }];
  }
  if (checks.length === 0) {
    return [{ table: 'nodes', op: 'put', row: indexedNode({ ...nodeOf(request, ''), node }, indexes(request)) }];
  }
  const packed = [members.get('Checks') ?? [], members.get('Check') ?? null]
    .flat()
    .filter((check) => check !== null) as PackedValue[];
  return checks.map((check, at) => ({
    table: 'checks',
    op: 'put',
    row: indexedCheck(checkIn(tenantIn(packed[at], outer), healthCheckOf(check, request.node)), indexes(check)),
  }));
}

/** The same as a command; undefined for one of a peering. */
export function registrationCommand(value: ParsedObject): RegisterCommand | undefined {
  const kept = keptIn(value);
  if (isFromPeer(kept)) return undefined;
  const { request, checks } = kept;
  return {
    type: 'register',
    node: nodeIn(DEFAULT_TENANT, nodeOf(request, '')),
    skipNodeUpdate: request.skipNodeUpdate,
    ...(request.service && { service: instanceIn(DEFAULT_TENANT, instanceOf(request.service)) }),
    checks: checks.map((check) => checkIn(DEFAULT_TENANT, healthCheckOf(check, request.node))),
  };
}

/** The instance in a registration from a peer, if it has one. */
export function importedInstance(
  value: ParsedObject,
): { readonly peer: string; readonly instance: InstanceDraft } | undefined {
  const { peerName, service } = keptIn(value).request;
  const instance = service && instanceIn(DEFAULT_TENANT, instanceOf(service));
  return instance ? { peer: service.peerName || peerName, instance } : undefined;
}
