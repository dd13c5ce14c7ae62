import { join } from 'node:path';
import { advertisedRpcHost, taggedAddressesOf, type AgentConfig } from '@tribune/config';
import { defaultIntentionOf } from '@tribune/model';
import { joinHostPort } from '@tribune/platform';
import type { IntentionPolicy } from '@tribune/protocol';
import type { RaftServerOptions } from '@tribune/raft-core';
import type { AgentIdentity } from './identity';

export function raftOptionsOf(config: AgentConfig, { nodeId, dataPath }: AgentIdentity): RaftServerOptions {
  const { host, port } = config.serverRpc;
  const { raft_snapshot_threshold: snapshotThreshold, raft_trailing_logs: trailingLogs } = config.keys;
  return {
    id: nodeId,
    nodeName: config.nodeName,
    datacenter: config.datacenter,
    primaryDatacenter: config.primaryDatacenter,
    rpcAddress: joinHostPort(host, port),
    furtherRpcHosts: config.segments.filter(({ hasRpcListener }) => hasRpcListener).map(({ bind }) => bind.host),
    advertiseAddress: advertisedRpcHost(config),
    dataDir: join(dataPath, 'raft'),
    identityDir: dataPath,
    bootstrap: config.bootstrap || config.isDev,
    isTemporary: config.isDev,
    bootstrapExpect: config.bootstrapExpect,
    raftMultiplier: config.keys.performance.raft_multiplier,
    raft: {
      readLeases: config.keys.performance.read_leases,
      ...(snapshotThreshold > 0 ? { snapshotThreshold } : {}),
      ...(trailingLogs > 0 ? { trailingLogs } : {}),
    },
    externalNodeMeta: config.keys.external_checks.node_meta,
    journal: config.journal,
    autopilot: config.autopilot,
    featureGates: config.featureGates,
    enablesTenancy: config.enablesTenancy,
    valueBytesMax: config.keys.limits.kv_max_value_size,
    intentionPolicy: config.certificateAuthority && announcedIntention(config),
    hasNamespaceMetrics: !config.keys.telemetry.disable_per_tenancy_usage_metrics,
    certificateAuthority: config.certificateAuthority,
    virtualNetwork: config.virtualNetwork,
    accessControl: config.accessControl.isEnabled
      ? { ...config.accessControl, serviceSecret: config.pieces.token, gatewaySecret: config.pieces.gatewayToken }
      : undefined,
    seedEntries: config.configEntries,
    requestLimits: requestLimitsOf(config),
    rpcConnectionsPerClientMax: config.keys.limits.rpc_max_conns_per_client,
    taggedAddresses: taggedAddressesOf(config),
    nodeMeta: config.nodeMeta,
  };
}

function requestLimitsOf({ keys: { limits } }: AgentConfig): RaftServerOptions['requestLimits'] {
  const { read_rate: readRate, write_rate: writeRate } = limits.request_limits;
  const mode = limits.request_limits.mode.toLowerCase();
  if (mode !== 'permissive' && mode !== 'enforcing') return undefined;
  return { mode, ...(readRate >= 0 && { readRate }), ...(writeRate >= 0 && { writeRate }) };
}

/** Agents take `acl` for the default policy that is in force, which is `allow` while ACLs are off. */
function announcedIntention(config: AgentConfig): IntentionPolicy {
  const own = defaultIntentionOf(config);
  return !config.defaultIntentionPolicy && (config.accessControl.isEnabled || own === 'allow') ? 'acl' : own;
}
