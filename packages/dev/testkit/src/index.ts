/**
 * Test doubles, agents under test, and the function that waits. Development only.
 * @packageDocumentation
 */
export { EventHeap } from './event-heap';
export { SimClock } from './sim-clock';
export { freePort } from './free-port';
export { RecordingLogger } from './recording-logger';
export { LocalState } from './local-state/local-state';
export { LocalAuthority } from './local-authority';
export { eventually, PermanentError, WAIT_MAX_MS, type WaitOptions } from './eventually';
export { AgentProcess, freePorts, type AgentPorts, type Program } from './agents/agent-process';
export { binaryOf, Child, residentMiB, ROOT, TRIBUNE, TRIBUNE_APART, type Ending } from './agents/child';
export { freshResolver } from './agents/dns-resolver';
export { HttpClient, textOf, type Answer } from './agents/http-client';
export { proxyVariables, type ProxyVariables } from './agents/refusing-proxy';
export { TestAgent } from './agents/test-agent';
export { onLinux, onPosix, skipUnless } from './skipping';
export { VanishingRelay } from './vanishing-relay';
export { ManualBlocks } from './manual-blocks';
export {
  LAYOUTS,
  describeCluster,
  summaryOf,
  type Layout,
  type ClusterDescription,
  type ClusterRequest,
} from './clusters/description';
export { SIZE_MODES, SizeChoice, type SizeMode } from './clusters/sizes';
export {
  tlsPathsIn,
  tlsSettingsOf,
  agentAuthority,
  tlsFilesOf,
  type TlsPaths,
  type TlsVariant,
  type AgentAuthority,
} from './clusters/certificates';
export {
  NAMESPACE,
  GOSSIP_KEY,
  secretOf,
  TOKENS,
  agentTokenOf,
  FREQUENT_SNAPSHOTS,
  roleSettingsOf,
  aclOf,
} from './clusters/production-shape';
export { loopbackFrom, type Network, type Place } from './clusters/processes/network';
export { ProcessCluster } from './clusters/processes/process-cluster';
export { AS_OPERATOR } from './clusters/processes/provisioning';
export {
  OPERATOR_BY_DEFAULT,
  UNSECURED,
  UNVARIED,
  type Member,
  type ProcessRequest,
} from './clusters/processes/request';
