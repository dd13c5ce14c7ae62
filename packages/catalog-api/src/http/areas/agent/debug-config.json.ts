import { formatGoDuration, sortedMap } from '@tribune/http-api';
import { BUILD } from '@tribune/platform';
import type { CatalogApiOptions } from '../../../wiring/options';

/** Members whose values are redacted, at any depth. Consul prints `hidden` too. */
const SECRET = /(token|secret|password|encrypt|encryptkey|key|keyfile|credentials)$/i;
const HIDDEN = 'hidden';

/** `DebugConfig` of `/v1/agent/self`: the members that clients read, under Consul's names, and the agent's configuration. */
export function debugConfigJson(options: CatalogApiOptions): Record<string, unknown> | null {
  const duration = (ms: number): string => formatGoDuration(ms * 1e6);
  const known = {
    ACLsEnabled: false,
    ConnectEnabled: false,
    Datacenter: options.datacenter,
    DefaultQueryTime: duration(options.defaultQueryTimeMs),
    DevMode: options.dev,
    EnableDebug: options.enableDebug,
    DiscoveryMaxStale: duration(options.discoveryMaxStaleMs),
    HTTPMaxConnsPerClient: options.limits.httpMaxConnsPerClient,
    KVMaxValueSize: options.limits.kvMaxValueSize,
    MaxQueryTime: duration(options.maxQueryTimeMs),
    NodeID: options.nodeId,
    NodeName: options.nodeName,
    PrimaryDatacenter: options.primaryDatacenter ?? options.datacenter,
    Revision: BUILD.revision,
    ServerMode: options.server,
    SessionTTLMin: formatGoDuration(options.sessionTtlMinNs),
    TribuneVersion: BUILD.version,
    TxnMaxReqLen: options.limits.txnMaxReqLen,
    Version: options.version,
  };
  return sortedMap({ ...known, ...(redacted(options.debugConfig) as Record<string, unknown>) });
}

function redacted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(redacted);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, member]) => [
      name,
      typeof member === 'string' && SECRET.test(name) ? HIDDEN : redacted(member),
    ]),
  );
}
