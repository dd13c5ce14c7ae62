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
export { AgentProcess, freePorts, type AgentPorts } from './agents/agent-process';
export { binaryOf, Child, residentMiB, ROOT, TRIBUNE, TRIBUNE_APART, type Ending } from './agents/child';
export { freshResolver } from './agents/dns-resolver';
export { GossipProcess, type GossipPorts } from './agents/gossip-process';
export { HttpClient, textOf, type Answer } from './agents/http-client';
export { proxyVariables, type ProxyVariables } from './agents/refusing-proxy';
export { TestAgent } from './agents/test-agent';
export { onLinux, onPosix, skipUnless } from './skipping';
export { VanishingRelay } from './vanishing-relay';
export { ManualBlocks } from './manual-blocks';
export * from './clusters/description';
export * from './clusters/sizes';
