import {
  EXTERNAL_CHECKS_TAG,
  NO_LEASED_CHECKS_TAG,
  levelTags,
  PARTITION_TAG,
  READ_REPLICA_TAGS,
  segmentAddressTag,
  VERSION_TAG,
} from '@tribune/model';
import { formatGoDuration } from '@tribune/http-api';
import { BUILD, CONSUL_VERSION, joinHostPort, usesTls } from '@tribune/platform';
import { DEFAULT_NAME } from '@tribune/tenancy';
import type { AgentConfig } from './agent-config';
import { grpcPortsOf } from './grpc-ports';
import { advertisedRpcHost } from './own-rpc';

/** Tags may have 512 bytes. This leaves room for those that a running agent adds. */
const TAG_BYTES_MAX = 460;

/** MessagePack puts the length before a text, in one byte or three. */
const packedBytes = ({ length }: string): number => length + (length < 32 ? 1 : 3);

/** An agent's tags. A server whose segments fill them leaves its version out. */
export function gossipTags(config: AgentConfig, nodeId: string): Readonly<Record<string, string>> {
  const needed = neededTags(config, nodeId);
  const all = { ...needed, [VERSION_TAG]: BUILD.version };
  const bytes = Object.entries(all)
    .flat()
    .reduce((sum, text) => sum + packedBytes(text), 0);
  return bytes <= TAG_BYTES_MAX ? all : needed;
}

/** The tags that Consul's agents read of one another (agent/consul/server_serf.go, client_serf.go). */
function neededTags(config: AgentConfig, nodeId: string): Readonly<Record<string, string>> {
  const common = {
    dc: config.datacenter,
    segment: config.segment,
    id: nodeId,
    vsn: '2',
    vsn_min: '2',
    vsn_max: '3',
    build: `${CONSUL_VERSION}:tribune`,
    acls: config.accessControl.isEnabled ? '1' : '0',
  };
  const reconnectMs = config.gossip.advertisedReconnectMs;
  if (config.mode === 'client')
    return {
      ...common,
      role: 'node',
      ...(config.partition !== DEFAULT_NAME && { [PARTITION_TAG]: config.partition }),
      ...(reconnectMs > 0 && { rc_tm: formatGoDuration(reconnectMs * 1e6) }),
    };
  const rpcHost = advertisedRpcHost(config);
  return {
    ...common,
    role: 'consul',
    port: String(config.serverRpc.port),
    ...(rpcHost !== config.advertiseHost && { rpc_addr: joinHostPort(rpcHost, config.serverRpc.port) }),
    raft_vsn: '3',
    ...levelTags(config.keys.max_cluster_level),
    // For servers of Consul in other datacenters: this one has federation states, and intentions as configuration entries.
    ...{ ft_fs: '1', ft_si: '1' },
    ...grpcPortTags(config),
    ...(config.keys.external_checks.enabled && { [EXTERNAL_CHECKS_TAG]: '1' }),
    ...(!config.keys.leased_checks.enabled && { [NO_LEASED_CHECKS_TAG]: '1' }),
    // For agents of Consul: without it, they speak gRPC in plain text.
    ...(usesTls(config.tls.internalRpc) && { use_tls: '1' }),
    ...(config.isReadReplica && Object.fromEntries(READ_REPLICA_TAGS.map((tag) => [tag, '1']))),
    ...(config.bootstrap ? { bootstrap: '1' } : {}),
    ...(config.bootstrapExpect > 0 ? { expect: String(config.bootstrapExpect) } : {}),
    ...(config.serfWan ? { wan_join_port: String(config.serfWan.port) } : {}),
    ...Object.fromEntries(config.segments.map(segmentTag)),
  };
}

const segmentTag = ({ name, advertiseHost, bind }: AgentConfig['segments'][number]): readonly [string, string] => [
  segmentAddressTag(name),
  joinHostPort(advertiseHost, bind.port),
];

/** Where the public gRPC API is, for those who read it from the server's metadata. */
function grpcPortTags(config: AgentConfig): Readonly<Record<string, string>> {
  const { plaintext, tls } = grpcPortsOf(config);
  return { ...(plaintext > 0 && { grpc_port: String(plaintext) }), ...(tls > 0 && { grpc_tls_port: String(tls) }) };
}
