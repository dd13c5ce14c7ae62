import {
  apiHostOf,
  checksStoppedBy,
  CONSUL_SERVICE_NAME,
  EXTERNAL_CHECKS_TAG,
  memberRefusal,
  MISSING_TAG,
  NO_LEASED_CHECKS_TAG,
  SERF_HEALTH_CHECK_ID,
  type Member,
  type Node,
  type ServerTags,
} from '@tribune/model';
import type { RegisterCommand } from '@tribune/state-store';
import { NO_NAME, type StoredName } from '@tribune/tenancy';
import { type NodeMember } from '../server/lan-members';

const ALIVE_OUTPUT = 'Agent alive and reachable';
const FAILED_OUTPUT = 'Agent not live or unreachable';

type CheckRecord = RegisterCommand['checks'][number];
type ServiceRecord = NonNullable<RegisterCommand['service']>;

/** Details of the leader's own node that are not in its gossip tags. */
export interface OwnNode {
  readonly name: string;
  readonly taggedAddresses: Readonly<Record<string, string>>;
  readonly meta: Readonly<Record<string, string>>;
}

export interface NodeSettings {
  readonly datacenter: string;
  readonly own: OwnNode;
}

/** `known` is the row in the catalog: fields written by the node's agent are kept when the address changes. */
export function nodeRecord(
  member: NodeMember,
  known: Node | undefined,
  settings: NodeSettings,
): RegisterCommand['node'] {
  const { datacenter, own } = settings;
  const details = member.name === own.name ? own : known;
  return {
    id: member.tags.id ?? '',
    node: member.name,
    address: member.address,
    datacenter,
    taggedAddresses: details?.taggedAddresses ?? null,
    meta: details?.meta ?? null,
  };
}

/** Consul's `serfHealth`: the member's gossip status as a check of the node. */
export function serfHealthRecord(node: StoredName, alive: boolean): CheckRecord {
  return {
    node,
    checkId: SERF_HEALTH_CHECK_ID,
    name: 'Serf Health Status',
    status: alive ? 'passing' : 'critical',
    notes: '',
    output: alive ? ALIVE_OUTPUT : FAILED_OUTPUT,
    serviceId: NO_NAME,
    serviceName: NO_NAME,
    serviceTags: [],
    type: '',
    definition: {},
  };
}

/** Returns that check for a live member. It is critical if the node's other checks cannot be relied on, so that none of them stays passing. */
export function liveHealthRecord(member: NodeMember): CheckRecord {
  const missing = checksStoppedBy(member.tags);
  const output = missing === undefined ? memberRefusal(member) : `The component ${missing} of this agent is missing`;
  const record = serfHealthRecord(member.name, output === undefined);
  return output === undefined ? record : { ...record, output };
}

/** The service `consul` of each server, with Consul's metadata. */
export function serverServiceRecord(member: Member, server: ServerTags): ServiceRecord {
  return {
    id: CONSUL_SERVICE_NAME,
    service: CONSUL_SERVICE_NAME,
    kind: '',
    tags: [],
    address: apiHostOf(member),
    port: Number(server.rpcAddress.slice(server.rpcAddress.lastIndexOf(':') + 1)),
    taggedAddresses: null,
    meta: {
      ...(member.tags.grpc_port ? { grpc_port: member.tags.grpc_port } : {}),
      ...(member.tags.grpc_tls_port ? { grpc_tls_port: member.tags.grpc_tls_port } : {}),
      ...(member.tags[EXTERNAL_CHECKS_TAG] ? { [EXTERNAL_CHECKS_TAG]: 'true' } : {}),
      ...(member.tags[NO_LEASED_CHECKS_TAG] ? { [NO_LEASED_CHECKS_TAG]: 'true' } : {}),
      ...(member.tags[MISSING_TAG] ? { [MISSING_TAG]: member.tags[MISSING_TAG] } : {}),
      non_voter: String(server.isReadReplica),
      raft_version: member.tags.raft_vsn ?? '3',
      read_replica: String(server.isReadReplica),
      serf_protocol_current: String(member.protocolCurrent),
      serf_protocol_max: String(member.protocolMax),
      serf_protocol_min: String(member.protocolMin),
      version: (member.tags.build ?? '').split(':')[0]!,
    },
    weights: { passing: 1, warning: 1 },
    enableTagOverride: false,
    proxy: null,
    connectNative: false,
  };
}
