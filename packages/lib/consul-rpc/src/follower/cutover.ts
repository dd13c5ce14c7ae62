import type { FollowerStore } from '@tribune/consul-data/follower';
import { messageOf, sleep, type Clock, type Logger, type Random, type Security } from '@tribune/platform';
import type { Applier } from './applier';
import { askToLead, bringUpToDate, redirect, waitForEntry } from './consul-voters';
import { DeposedLeader, type ConsulEnd } from './deposed-leader';
import { Election } from './election';
import type { FirstState, FollowerHost } from './follower-host';
import { propose, type Decision, type FinalState } from './handover';
import type { Sender } from './messages';
import type { Peer, Peers } from './peers';
import type { Verifier } from './verifier';
import { LEADER_SILENCE_MS, type Voter } from './voter';

/** The pause between two looks at the leader is random, up to twice this long, so that followers rarely collide. Milliseconds. */
const TICK_MS = 60;
/** The pause after an attempt that has led nowhere. */
const RETRY_MS = 250;
/** Consul's servers get this long to elect one of themselves before a follower helps. */
const HELP_AFTER_MS = 2_000;
/** Tribune's indexes after a migration are above this one. */
const MIGRATED_INDEX_MIN = 1_000_000_000;
/** A state with this position loses against every other, so the first leader replaces it. */
const OLDEST = { index: 0, term: 1 };

export interface CutoverCollaborators {
  readonly self: Sender;
  readonly host: FollowerHost;
  readonly store: FollowerStore;
  readonly voter: Voter;
  readonly applier: Applier;
  readonly verifier: Verifier;
  readonly peers: Peers;
  readonly security: Security;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** False if the operator has said that the absent servers of Consul will not return. */
  readonly waitsForConsul: boolean;
  /** Ends the time as a follower, and starts Tribune's own Raft. */
  readonly begin: (state: FirstState | undefined) => Promise<void>;
}

/**
 * Decides what a follower does when Consul's leader is gone or steps down. While another voter runs Consul, that one is to lead. When
 * the last one steps down or has been replaced, a follower is elected by Consul's own rules and proposes the handover. That cannot be
 * taken back, so a server of Consul that is merely absent is awaited.
 */
export class Cutover {
  /** This server is proposing the handover. Consul's deposed leader forwards its calls here. */
  isLeading = false;
  private attempt: Promise<unknown> | undefined;

  /** `signal` aborts when the server stops. */
  constructor(
    private readonly collaborators: CutoverCollaborators,
    private readonly signal: AbortSignal,
  ) {}

  /** Watches the leader until `isOver`. */
  async run(isOver: () => boolean): Promise<void> {
    const { voter, clock, random, logger } = this.collaborators;
    while (!this.signal.aborted && !isOver()) {
      const isLed = voter.silenceMs < LEADER_SILENCE_MS;
      if (isLed) this.connectFollowers();
      else if (!this.attempt)
        await this.alone(() => this.withoutLeader()).catch((error: unknown) =>
          logger.debug('the attempt to replace the leader of Consul has failed', { reason: messageOf(error) }),
        );
      const pauseMs = isLed ? TICK_MS : RETRY_MS;
      if (!isOver()) await sleep(clock, pauseMs + random.integer(pauseMs), this.signal);
    }
    await this.attempt?.catch(() => undefined);
  }

  /** Consul's leader, at this address, wants this server to succeed it. It accepts no writes until this resolves or rejects. */
  async transfer(leader: string): Promise<void> {
    const { applier, store, clock, logger } = this.collaborators;
    const election = this.election(true);
    if (!election) throw new Error('this server has no vote');
    const consul = election.others.filter(({ program, mayBeAlive }) => program === 'consul' && mayBeAlive);
    for (const peer of consul.filter(({ address }) => address !== leader)) {
      // A successor that lacks the last entries deposes the leader, but loses its own election.
      await waitForEntry(peer, store.last.index, clock);
      if (await askToLead(peer)) return;
    }
    if (applier.problem !== undefined) throw new Error(applier.problem);
    // Consul refuses writes until it is deposed, so there is no time to ask the others first.
    const connected = election.followers.filter(({ client }) => client.isOpen);
    if (this.attempt || connected.length < election.needed)
      throw new Error("Tribune's servers that answer are no majority of the voters");
    const deposed = election.others.filter(({ address }) => address === leader);
    this.alone(() => this.takeOver(election, deposed)).catch((error: unknown) =>
      logger.warn('the cutover has failed', { reason: messageOf(error) }),
    );
  }

  private async alone(work: () => Promise<void>): Promise<void> {
    if (this.attempt) return;
    await (this.attempt = work().finally(() => (this.attempt = undefined)));
  }

  /** A transfer of leadership should not wait for TLS handshakes. */
  private connectFollowers(): void {
    const { peers, voter } = this.collaborators;
    for (const { mayBeAlive, program, client } of peers.others(voter.peers))
      if (mayBeAlive && program !== 'unknown') void client.connect();
  }

  /** Undefined if this server has no vote. */
  private election(isTransfer: boolean): Election | undefined {
    const { self, voter, peers } = this.collaborators;
    const voters = voter.peers.filter(({ isVoter }) => isVoter);
    if (!voters.some(({ id }) => id === self.id)) return undefined;
    return new Election(self, voter, peers.others(voters), isTransfer);
  }

  private async withoutLeader(): Promise<void> {
    const { store, voter, applier, waitsForConsul } = this.collaborators;
    const election = this.election(false);
    const consul = (await election?.consulVoters()) ?? [];
    const mayReturn = waitsForConsul && election?.others.some(({ hasGivenUpConsul }) => !hasGivenUpConsul);
    const isReplaced = consul.length === 0 && !mayReturn;
    // A handover may have been decided, so a server that holds one must complete it.
    const mayTakeOver = election && (isReplaced || store.handover) && applier.problem === undefined;
    if (mayTakeOver && (await election.isPromising()) && voter.leaderAddress === undefined)
      return this.takeOver(election, consul);
    if (await this.joinSuccessors(consul.length === 0 ? election : undefined)) return;
    if (election && consul.length > 0 && !store.handover) await this.helpConsul(election, consul);
  }

  private async takeOver(election: Election, consul: readonly Peer[]): Promise<void> {
    const { self, voter, host, clock, logger, begin } = this.collaborators;
    const startedMs = clock.monotonicMs();
    const failed = new AbortController();
    const signal = AbortSignal.any([this.signal, failed.signal]);
    this.isLeading = true;
    for (const peer of consul) void redirect(peer, self, voter.term + 1, clock, signal);
    let decision: Decision | undefined;
    try {
      decision = await this.decide(election, consul);
    } finally {
      if (!decision) {
        failed.abort();
        this.isLeading = false;
        for (const peer of consul) void askToLead(peer);
      }
    }
    if (!decision) return logger.warn('no majority has accepted the cutover');
    const { handover, chunks } = decision;
    const end = { index: handover.index, term: this.collaborators.store.last.term, peers: handover.peers };
    logger.info('a majority has accepted the cutover: Consul can commit no more writes', { index: handover.index });
    await Promise.all([decision.announce(), begin({ ...handover, chunks, isAgreed: true })]);
    for (let round = 0; round < CAMPAIGNS_MAX && !host.isReady() && !signal.aborted; round++) {
      if (round % POLLS_PER_CAMPAIGN === 0) host.campaign();
      await sleep(clock, CAMPAIGN_POLL_MS, signal);
    }
    if (host.isReady()) logger.info('the cutover is complete', { ms: Math.round(clock.monotonicMs() - startedMs) });
    for (const peer of consul) void this.refresh(peer, end);
  }

  private async refresh(peer: Peer, end: ConsulEnd): Promise<void> {
    const { host, clock } = this.collaborators;
    while (!host.isReady() && !this.signal.aborted) await sleep(clock, RETRY_MS, this.signal);
    await new DeposedLeader(peer, end, { ...this.collaborators, machine: host.machine }).refresh(this.signal);
  }

  private async decide(election: Election, consul: readonly Peer[]): Promise<Decision | undefined> {
    const { voter, store, verifier } = this.collaborators;
    const term = await voter.campaign();
    if (!(await election.isWon(term, election.followers))) return undefined;
    if (consul[0] && !store.handover) await verifier.beforeHandover(consul[0].address);
    const state = await this.finalState(term);
    return state && propose(state, term, { election, voter, store });
  }

  /** A handover that this server holds is proposed again as it is. */
  private async finalState(term: number): Promise<FinalState | undefined> {
    const { store, applier } = this.collaborators;
    const { handover } = store;
    if (!handover) return applier.finalState(term);
    const chunks: Uint8Array[] = [];
    for await (const chunk of store.chunksOf('handover')) chunks.push(chunk);
    return store.handover === handover ? { base: handover, chunks } : undefined;
  }

  /** Looks for servers that run Tribune's own Raft already. `election` is given if no voter runs Consul. */
  private async joinSuccessors(election: Election | undefined): Promise<boolean> {
    const { host, peers, store, applier, begin } = this.collaborators;
    const asked = peers
      .alive('tribune')
      .map(async (server) => ({ ...server, ...(await host.statusOf(server.address)) }));
    const statuses = (await Promise.allSettled(asked)).flatMap((one) => (one.status === 'fulfilled' ? one.value : []));
    // A cluster that was started empty beside Consul is no successor of this state.
    const successors = statuses.filter(
      ({ commitIndex }) => commitIndex >= MIGRATED_INDEX_MIN || store.last.index === 0,
    );
    const { handover } = store;
    if (handover && successors.some(({ commitIndex }) => commitIndex >= host.firstIndexAfter(handover)))
      await begin({ ...handover, chunks: store.chunksOf('handover'), isAgreed: true });
    else if (successors.some(({ leaderId }) => leaderId !== '')) await begin(undefined);
    else if (
      !handover &&
      successors.some((one) => one.waits && election?.others.some(({ name }) => name === one.name))
    ) {
      // A voter has imported its own state without following, and waits for all others to do the same.
      const state = await applier.finalState(store.vote.term);
      if (state) await begin({ ...state.base, ...store.last, chunks: state.chunks, isAgreed: false });
    } else if (!handover && election && store.last.index > 0 && successors.some((one) => this.isBehind(one))) {
      // They may need this vote, as after the loss of the server that led the cutover. This server has promised nothing in their group.
      const state = await applier.finalState(store.vote.term);
      if (state) await begin({ ...state.base, ...OLDEST, chunks: state.chunks, isAgreed: false });
    } else return false;
    return true;
  }

  private isBehind({ commitIndex }: { readonly commitIndex: number }): boolean {
    const { host, store } = this.collaborators;
    return host.firstIndexAfter(store.last) <= commitIndex;
  }

  private async helpConsul(election: Election, consul: readonly Peer[]): Promise<void> {
    const { self, voter, store, clock, logger } = this.collaborators;
    const isNeeded = clock.monotonicMs() - voter.outdatedCandidateMs < HELP_AFTER_MS;
    if (!isNeeded || voter.silenceMs < HELP_AFTER_MS) return;
    voter.outdatedCandidateMs = -Infinity;
    const term = await voter.campaign();
    if (!(await election.isWon(term, election.others))) return;
    const peer = consul[0]!;
    logger.info('sending the last entries of the failed leader to a server of Consul', { node: peer.name });
    await bringUpToDate(peer, self, term, store);
    await askToLead(peer);
  }
}

/** The server that has led the handover begins Tribune's first election, and repeats it every 50 ms for up to 3 s. */
const CAMPAIGN_POLL_MS = 10;
const POLLS_PER_CAMPAIGN = 5;
const CAMPAIGNS_MAX = 300;
