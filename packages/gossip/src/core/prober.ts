import type { Disseminator } from './disseminator';
import { isGone, type MemberRecord } from './member-table';
import type { MembershipRules } from './membership-rules';
import type { Message, Ping, Source } from './messages';
import type { SwimContext } from './swim-context';

/** First protocols with stream pings and with nacks. */
const STREAM_PING_PROTOCOL = 3;
const NACK_PROTOCOL = 4;

/**
 * Share of their time that indirect probes keep after the target's host refused a TCP connection. The process has ended (a
 * paused process does not refuse), and a member that can reach it would have answered within two round trips.
 */
const REFUSED_SHARE = 0.2;

/** Result of a ping over TCP; `refused`: nothing listens on the port. */
export type StreamPingOutcome = 'reached' | 'refused' | 'silent';

interface Probe {
  readonly target: MemberRecord;
  readonly ping: Ping;
  readonly sentAtMs: number;
  endsAtMs: number;
  /** The part of `totalPausedMs` that `endsAtMs` already includes. */
  pausedMs: number;
  extendedMs: number;
  phase: 'direct' | 'indirect';
  nacksExpected: number;
  nacks: number;
  stream: StreamPingOutcome;
}

/**
 * Probes one member per interval (SWIM §3.1): directly, and after the probe timeout through `indirectChecks` other members
 * and over TCP at the same time. Without an answer until the end of the (health-scaled) interval the member is suspected.
 * Missing nacks raise this member's own health score (Lifeguard, LHA-Probe).
 */
export class Prober {
  private current: Probe | undefined;
  private hasMissedTurn = false;
  private lastSeqNo = 0;

  constructor(
    private readonly context: SwimContext,
    private readonly disseminator: Disseminator,
    private readonly rules: MembershipRules,
  ) {}

  start(nowMs: number): void {
    this.scheduleTurn(nowMs + this.context.random.next() * this.context.config.probeIntervalMs);
  }

  nextSeqNo(): number {
    this.lastSeqNo = (this.lastSeqNo + 1) >>> 0;
    return this.lastSeqNo;
  }

  self(): Source {
    const { name, host, port } = this.context.config;
    return { name, host, port };
  }

  /** False when the ack belongs to no current probe. */
  acked(seqNo: number, payload: Uint8Array, nowMs: number): boolean {
    const probe = this.current;
    if (probe?.ping.seqNo !== seqNo) return false;
    if (probe.phase === 'direct') {
      const rttMs = nowMs - probe.sentAtMs;
      this.context.outbox.fact({ kind: 'probed', node: probe.target.name, rttMs, payload });
    }
    this.finishProbe(-1, nowMs);
    return true;
  }

  nacked(seqNo: number): void {
    if (this.current?.ping.seqNo === seqNo) this.current.nacks += 1;
  }

  /** Only recorded: packets have until the end of the probe to arrive, which shows whether only TCP works. */
  streamPingDone(seqNo: number, outcome: StreamPingOutcome, nowMs: number): void {
    const { config, connectivity } = this.context;
    const probe = this.current;
    if (probe?.ping.seqNo !== seqNo) return;
    probe.stream = outcome;
    if (outcome !== 'refused') return;
    connectivity.recordContact(nowMs);
    const soonMs = nowMs + REFUSED_SHARE * (config.probeIntervalMs - config.probeTimeoutMs);
    this.endAt(probe, Math.min(probe.endsAtMs, soonMs));
  }

  private scheduleTurn(atMs: number): void {
    this.context.timers.schedule('probe', atMs, (nowMs) => {
      const { probeIntervalMs } = this.context.config;
      const behind = Math.max(0, Math.floor((nowMs - atMs) / probeIntervalMs));
      this.scheduleTurn(atMs + (behind + 1) * probeIntervalMs);
      if (this.current) this.hasMissedTurn = true;
      else this.begin(nowMs);
    });
  }

  private begin(nowMs: number): void {
    const { table, random, config, awareness, timers, connectivity } = this.context;
    const target = table.nextToProbe(
      random,
      (record) => record.name !== config.name && !isGone(record),
      (record) => isGone(record) && nowMs - record.changedAtMs > config.gossipToTheDeadMs,
    );
    if (!target) return;
    const ping: Ping = { kind: 'ping', seqNo: this.nextSeqNo(), node: target.name, source: this.self() };
    const endsAtMs = nowMs + awareness.scale(config.probeIntervalMs);
    this.current = {
      target,
      ping,
      sentAtMs: nowMs,
      endsAtMs,
      pausedMs: connectivity.totalPausedMs,
      extendedMs: 0,
      phase: 'direct',
      nacksExpected: 0,
      nacks: 0,
      stream: 'silent',
    };
    this.sendPing(target, ping);
    timers.schedule('probe-timeout', nowMs + config.probeTimeoutMs, (atMs) => this.goIndirect(atMs));
  }

  // Lifeguard's buddy system: the ping itself tells a suspect, so that it can refute at once.
  private sendPing(target: MemberRecord, ping: Ping): void {
    if (target.state === 'alive' || !this.context.config.buddySystem) {
      return this.disseminator.send(target, [ping], target);
    }
    const { name: node, incarnation } = target;
    const suspicion: Message = { kind: 'suspect', node, incarnation, from: this.context.config.name };
    this.disseminator.sendAlone(target, [ping, suspicion], target);
  }

  private goIndirect(nowMs: number): void {
    const probe = this.current;
    if (!probe) return;
    const { table, random, config, outbox, connectivity } = this.context;
    // The timeout is late because of this process: indirect probes and TCP still get their full time.
    if (config.extendStalledProbes)
      probe.endsAtMs = Math.max(probe.endsAtMs, nowMs + config.probeIntervalMs - config.probeTimeoutMs);
    probe.pausedMs = connectivity.totalPausedMs;
    this.endAt(probe, probe.endsAtMs);
    const { target, ping } = probe;
    probe.phase = 'indirect';
    const helpers = table.randomMembers(
      config.indirectChecks,
      random,
      (record) => record.state === 'alive' && record.name !== config.name && record.name !== target.name,
    );
    for (const helper of helpers) {
      const nack = (helper.versions[1] ?? 0) >= NACK_PROTOCOL;
      if (nack) probe.nacksExpected += 1;
      const { host, port, name: node } = target;
      const request: Message = {
        kind: 'indirectPing',
        seqNo: ping.seqNo,
        target: { host, port },
        node,
        nack,
        source: this.self(),
      };
      this.disseminator.send(helper, [request], helper);
    }
    if (config.tcpPings && (target.versions[1] ?? 0) >= STREAM_PING_PROTOCOL) {
      outbox.streamPing({ to: { host: target.host, port: target.port }, ping, deadlineMs: probe.endsAtMs });
    }
  }

  private end(nowMs: number): void {
    const probe = this.current;
    if (!probe) return;
    const extendedMs = this.extensionMs(probe);
    if (extendedMs <= 0) return this.fail(probe, nowMs);
    probe.pausedMs = this.context.connectivity.totalPausedMs;
    probe.extendedMs += extendedMs;
    this.endAt(probe, nowMs + extendedMs);
  }

  private endAt(probe: Probe, atMs: number): void {
    probe.endsAtMs = atMs;
    this.context.timers.schedule('probe-end', atMs, (endMs) => this.end(endMs));
  }

  /**
   * No answer could arrive while this process was paused, and on a starved machine the other processes were paused, too:
   * they get that time again, up to the longest probe that the health score allows.
   */
  private extensionMs({ pausedMs, extendedMs }: Probe): number {
    const { extendStalledProbes, probeIntervalMs, probeTimeoutMs, awarenessMax } = this.context.config;
    if (!extendStalledProbes) return 0;
    const forHelpersMs = probeIntervalMs - probeTimeoutMs;
    const pausedForMs = this.context.connectivity.totalPausedMs - pausedMs;
    return Math.min(pausedForMs, forHelpersMs, awarenessMax * forHelpersMs - extendedMs);
  }

  private fail(probe: Probe, nowMs: number): void {
    const { outbox, config, connectivity } = this.context;
    const { name: node, incarnation } = probe.target;
    if (probe.stream === 'reached') {
      connectivity.recordContact(nowMs);
      this.requestRefutation(node);
      outbox.fact({ kind: 'reachedOverTcpOnly', node });
      return this.finishProbe(-1, nowMs);
    }
    // Each missing nack is a hint that the fault is this member's own. A refused connection shows that it is not.
    const missing = probe.nacksExpected > 0 ? Math.max(0, probe.nacksExpected - probe.nacks) : 1;
    const delta = probe.stream === 'refused' ? 0 : missing;
    outbox.fact({ kind: 'probeFailed', node });
    // Nothing was received from any member: that says nothing about the target.
    if (!connectivity.isSilentSince(probe.sentAtMs, nowMs, this.rules.longestSuspicionMs())) {
      this.rules.suspect({ kind: 'suspect', node, incarnation, from: config.name }, nowMs);
      if (probe.stream === 'refused') this.rules.refused(node, incarnation);
    }
    this.finishProbe(delta, nowMs);
  }

  // Where UDP does not get through, neither do the suspicion and its refutation: they are exchanged over TCP.
  private requestRefutation(node: string): void {
    const target = this.context.table.get(node);
    if (target?.state !== 'suspect') return;
    this.context.outbox.pushPull({ to: { host: target.host, port: target.port }, node });
  }

  private finishProbe(healthDelta: number, nowMs: number): void {
    this.context.awareness.apply(healthDelta);
    this.context.timers.cancel('probe-timeout');
    this.context.timers.cancel('probe-end');
    this.current = undefined;
    if (!this.hasMissedTurn) return;
    this.hasMissedTurn = false;
    this.begin(nowMs);
  }
}
