import type { Versions } from './messages';

/**
 * Settings of failure detection and dissemination. `n` is the number of known members. Presets are in
 * `config/profiles.ts`; the values there are memberlist's.
 */
export interface SwimConfig {
  /** Own name: unique in the pool. */
  readonly name: string;
  /** Own address (IP text) and gossip port for other members. */
  readonly host: string;
  readonly port: number;
  /** Protocol versions of this implementation; `[pMin, pMax, pCur, dMin, dMax, dCur]`. */
  readonly versions: Versions;
  /** ms between probes; times (health score + 1). Shorter detects failures sooner and costs one packet per probe. */
  readonly probeIntervalMs: number;
  /** ms to wait for a direct ack: about the 99th percentile of the network's round trip. Never scaled. */
  readonly probeTimeoutMs: number;
  /** Members asked for an indirect probe when the direct ping is not answered (k in the SWIM paper). */
  readonly indirectChecks: number;
  /** Also ping over TCP when UDP is not answered; prevents flapping of members with broken UDP. */
  readonly tcpPings: boolean;
  /** Least suspicion = suspicionMult × max(1, log10 n) × probeInterval. */
  readonly suspicionMult: number;
  /** Longest suspicion = suspicionMaxTimeoutMult × least (Lifeguard's beta). 1 switches LHA-Suspicion off. */
  readonly suspicionMaxTimeoutMult: number;
  /** Health score is 0 … awarenessMax − 1. 1 switches LHA-Probe off. */
  readonly awarenessMax: number;
  /** Inform a suspect about the suspicion in the ping itself (Lifeguard's buddy system). */
  readonly buddySystem: boolean;
  /**
   * A member whose host has refused the TCP ping is suspected for only this share of the least suspicion, without waiting for
   * confirmations: its process has ended. 0 switches it off.
   */
  readonly refusedSuspicionShare: number;
  /**
   * With at least so many others believed alive, a member that receives nothing for two probe intervals treats itself as
   * isolated: its suspicion timers stop, at most for the longest suspicion. 0 switches it off.
   */
  readonly isolationMembersMin: number;
  /**
   * A probe whose timeout was handled late (the process was paused) still gives indirect probes and TCP all of
   * probeInterval − probeTimeout. Without it such a probe suspects its target at once, as in memberlist.
   */
  readonly extendStalledProbes: boolean;
  /** ms between gossip rounds and members addressed in each. */
  readonly gossipIntervalMs: number;
  readonly gossipNodes: number;
  /** ms for which dead members still receive gossip, so that a wrongly suspected one can refute. */
  readonly gossipToTheDeadMs: number;
  /** A message is sent retransmitMult × ceil(log10(n + 1)) times, in small pools as often as there are members. */
  readonly retransmitMult: number;
  /** ms between full state exchanges; × (ceil(log2 n − 5) + 1) above 32 members. 0 switches them off. */
  readonly pushPullIntervalMs: number;
  /** ms after which another address may use the name of a dead member; 0: never. */
  readonly deadNodeReclaimMs: number;
  /** Largest UDP payload in bytes, and the part of it for headers (label, checksum, encryption). */
  readonly packetBytesMax: number;
  readonly packetOverheadBytes: number;
  /** Broadcasts waiting to be sent; above it those that were sent most often are dropped. */
  readonly broadcastQueueMax: number;
  /** Maximum number of members; others are refused. */
  readonly membersMax: number;
  /** Pings in progress on behalf of others; above it requests are ignored. */
  readonly relaysMax: number;
}
