/** The changes that show in the configuration of an agent. */
import type * as ConfigModule from '@tribune/config';
import type { AgentConfig } from '@tribune/config';
import { levelOf } from '@tribune/model';
import type { TlsSettings } from '@tribune/platform';
import { hasOtherTenants } from '@tribune/state-store';
import { about, type Change, type Inspected } from './change';

const YEAR_MS = 365 * 86_400_000;

const MERGED_KEYS = [
  'connect.ca_config',
  'snapshot_agent',
  'audit.sink',
  'feature_gates.bootstrap',
  'auto_config.authorization.static',
];

const when =
  (holds: (config: AgentConfig, inspected: Inspected) => boolean, line: string) =>
  (inspected: Inspected): readonly string[] =>
    inspected.local?.config && holds(inspected.local.config, inspected) ? [line] : [];

const hasFiles = ({ caFile, caPath, certFile, takesIssued }: TlsSettings): boolean =>
  Boolean(caFile || caPath || certFile || takesIssued);

export const SETTINGS: readonly Change[] = [
  { name: 'merged-keys', find: mergedKeys },
  {
    name: 'staleness',
    note: when(
      ({ keys: { dns_config } }) => !dns_config.allow_stale || dns_config.max_stale < YEAR_MS,
      'DNS will fail without a leader, because dns_config.allow_stale and max_stale take effect.',
    ),
  },
  {
    name: 'initial-token',
    note: when(
      ({ mode, accessControl }) =>
        mode === 'server' && accessControl.isEnabled && accessControl.initialManagementToken !== '',
      'If you delete the token of acl.tokens.initial_management after the upgrade, it will not be created again.',
    ),
  },
  {
    name: 'token-persistence',
    note: when(
      ({ accessControl, keys }) => accessControl.isEnabled && keys.acl.enable_token_persistence === undefined,
      'Tokens from "acl set-agent-token" will be stored in data_dir, unless acl.enable_token_persistence is false.',
    ),
  },
  {
    name: 'down-policy',
    note: when(
      ({ accessControl }, { view }) =>
        accessControl.isEnabled && accessControl.downPolicy === 'allow' && hasOtherTenants(view.tables.entries),
      'During an outage, a request with a token that the agent has never seen will have to name its namespace.',
    ),
  },
  {
    name: 'check-tls',
    find: when(
      ({ keys, tls }) => keys.enable_agent_tls_for_checks && !hasFiles(tls.internalRpc) && hasFiles(tls.https),
      "Checks will use the files of tls.https. Remove enable_agent_tls_for_checks to keep the system's authorities.",
    ),
  },
  {
    name: 'watches',
    note: when(
      ({ watches }) => watches.some(({ handler }) => handler.kind === 'http'),
      "A watch's HTTP handler will be called again if it responds with 502, 503 or 504.",
    ),
  },
  {
    name: 'rate-limit',
    note: when(
      ({ mode, keys, grpc, grpcTls }) =>
        mode === 'client' && keys.limits.rpc_rate >= 0 && grpc.length + grpcTls.length > 0,
      'Calls over gRPC will count for limits.rpc_rate.',
    ),
  },
  { name: 'bucket', note: buckets },
  {
    name: 'replication',
    note: when(
      ({ kvReplication }) => kvReplication.some(({ bothWays }) => bothWays),
      'This datacenter has a kv_replication rule with both_ways. Upgrade it first, and roll it back last.',
    ),
  },
];

/** The releases with this level merge them. */
const MERGING_LEVEL = 9;

function mergedKeys({ local, running }: Inspected): readonly string[] {
  const own = running.members.find(({ name, pool }) => pool === 'lan' && name === local?.config?.nodeName);
  if (own && levelOf(own.tags) >= MERGING_LEVEL) return [];
  return MERGED_KEYS.flatMap((key) => {
    const sources = local?.sourcesOf(key) ?? [];
    const advice = 'Until now only the last one counted. Keep it in one of them';
    return sources.length > 1 ? [`${key} will be merged from ${sources.join(' and ')}. ${advice}.`] : [];
  });
}

function buckets({ local }: Inspected): readonly string[] {
  if (!local?.config) return [];
  const { bucketsOf } = require('@tribune/config') as typeof ConfigModule;
  return about(bucketsOf(local.config.snapshotAgent), 'To delete old snapshots, the schedule will need to read');
}
