import type { SwimConfig } from '../core/swim-config';

/** The part of {@link SwimConfig} that depends on the kind of network. */
export type Profile = Omit<
  SwimConfig,
  'name' | 'host' | 'port' | 'versions' | 'packetOverheadBytes' | 'broadcastQueueMax' | 'relaysMax' | 'membersMax'
> & {
  /** ms for a stream to connect, send and answer. */
  readonly streamTimeoutMs: number;
};

export type ProfileName = 'lan' | 'brisk' | 'wan' | 'local';

/**
 * memberlist's DefaultLANConfig: round trips of a datacenter. Detects a failure in about 6 s, and suspects a member for
 * 4 to 24 s (3 nodes).
 */
export const lanDefaults: Profile = {
  probeIntervalMs: 1000,
  probeTimeoutMs: 500,
  indirectChecks: 3,
  tcpPings: true,
  suspicionMult: 4,
  suspicionMaxTimeoutMult: 6,
  awarenessMax: 8,
  buddySystem: true,
  refusedSuspicionShare: 0.4,
  isolationMembersMin: 4,
  extendStalledProbes: true,
  gossipIntervalMs: 200,
  gossipNodes: 3,
  gossipToTheDeadMs: 30_000,
  retransmitMult: 4,
  pushPullIntervalMs: 30_000,
  // memberlist uses 0, Consul 30 s, so that a server can return with another address.
  deadNodeReclaimMs: 30_000,
  packetBytesMax: 1400,
  streamTimeoutMs: 10_000,
};

/**
 * A LAN of up to some hundred members that detects crashes in half the time: twice as many probes with the same longest
 * suspicion. It has twice as many packets when idle, and marks a member as failed that has paused for three seconds.
 */
export const briskDefaults: Profile = {
  ...lanDefaults,
  probeIntervalMs: 500,
  probeTimeoutMs: 250,
  suspicionMaxTimeoutMult: 12,
  refusedSuspicionShare: 0.8,
};

/** Between datacenters: slower, with fewer false positives. */
const wanDefaults: Profile = {
  ...lanDefaults,
  probeIntervalMs: 5000,
  probeTimeoutMs: 3000,
  suspicionMult: 6,
  refusedSuspicionShare: 0,
  gossipIntervalMs: 500,
  gossipNodes: 4,
  gossipToTheDeadMs: 60_000,
  pushPullIntervalMs: 60_000,
  streamTimeoutMs: 30_000,
};

/** One machine: loopback does not lose packets. */
const localDefaults: Profile = {
  ...lanDefaults,
  probeTimeoutMs: 200,
  indirectChecks: 1,
  suspicionMult: 3,
  gossipIntervalMs: 100,
  gossipToTheDeadMs: 15_000,
  retransmitMult: 2,
  pushPullIntervalMs: 15_000,
  streamTimeoutMs: 1000,
};

export const PROFILES: Readonly<Record<ProfileName, Profile>> = {
  lan: lanDefaults,
  brisk: briskDefaults,
  wan: wanDefaults,
  local: localDefaults,
};
