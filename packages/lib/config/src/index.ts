/**
 * The agent's configuration: files and flags become one validated `AgentConfig`.
 * @packageDocumentation
 */
export type { AccessControlConfig, AgentConfig, HostPort, JoinPlan, ListenAddress } from './agent-config';
export { parseHostPort } from './build/addresses';
export { debugConfigOf } from './debug-config';
export { discoveryFindings, isDiscoveryQuery, shownEntry } from './discovery-query';
export { gossipTags } from './gossip-tags';
export { grpcPortsOf } from './grpc-ports';
export { loadConfig, logSettingsOf, sourcesOfKeys } from './load-config';
export { agentManual, type Manual } from './load/agent-manual';
export { findFiles } from './load/find-files';
export { parseFlags, type Flags } from './load/flags';
export { readSource, type SourceFormat } from './load/read-source';
export { advertisedRpcHost, ownRpcAddress } from './own-rpc';
export { canServePeers, isLocal } from './plan/layout';
export type { Plan } from './plan/plan';
export { planOf, type Invocation } from './plan/plan-of';
export { readServiceFiles } from './read-service-files';
export { isReloaded, takenOver } from './reload';
export { agentFields, leavesOf, valueAt, type DecodedAgent, type PathedLeaf } from './schema/agent-fields';
export type { AnyLeaf } from './schema/field';
export { isRepeated, PIECES, type PieceName } from './schema/pieces';
export { ConfigError, problemLine } from './schema/problem';
export { bucketsOf, snapshotAgentProblems, snapshotAgentSettings, snapshotRecipients } from './snapshot-agent';
export { expandAddress } from './sockaddr/expand-address';
export { systemInterfaces } from './sockaddr/interfaces';
export { taggedAddressesOf } from './tagged-addresses';
export { telemetryOptionsOf } from './telemetry-settings';
export { readWatchPlan, type WatchHandler, type WatchPlan } from './watch-plan';
export { storedServiceOf } from './schema/discovery';
export { sizeLimitProblems, sizeLimitsOf } from './size-limits';
export { discoverAddresses, DiscoveredList } from './discovery';
