import { rm } from 'node:fs/promises';
import type { Socket } from 'node:net';
import { dirname } from 'node:path';
import { listOfCounts, type FollowerStore } from '@tribune/consul-data/follower';
import { isOfConsul, PEERING } from '@tribune/model';
import { messageOf, type Clock, type Logger, type Random, type Security } from '@tribune/platform';
import { renameFile, syncDirectory } from '@tribune/platform/system';
import type { Detour } from '../detour';
import { Applier } from './applier';
import { CallRelay } from './call-relay';
import { serveRaft } from './connection';
import { Cutover } from './cutover';
import type { FirstState, FollowerHost } from './follower-host';
import { acceptOffer } from './handover';
import { REQUEST, type Fields, type Message, type Sender } from './messages';
import { Peers } from './peers';
import { Verifier } from './verifier';
import { Voter } from './voter';

export interface ConsulFollowerOptions {
  readonly id: string;
  /** The directory of `store`. It is removed at the cutover. */
  readonly directory: string;
  readonly importsPartially: boolean;
  /** With false, the followers take over although a server of Consul is only absent. */
  readonly waitsForConsul: boolean;
  readonly datacenter: string;
  /** A management token, for versions of Consul whose servers have no token of their own. */
  readonly token: string;
}

export interface ConsulFollowerCollaborators {
  readonly host: FollowerHost;
  readonly store: FollowerStore;
  /** Moves the files of the replaced Consul server aside, so that it cannot start again. */
  readonly fence: () => Promise<void>;
  readonly security: Security;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/** Consul's leader opens a few connections, and each other follower one. */
const CONNECTIONS_MAX = 64;
/** After a failure of one of these system calls, the disk may lack what the memory has. */
const DISK_CALLS: ReadonlySet<string | undefined> = new Set(['write', 'fsync', 'fdatasync', 'open', 'rename']);

/**
 * A server in the Raft group of Consul. It stores the log and votes, so acknowledged writes are on as many disks as before, and keeps
 * the converted state current. When the last server of Consul steps down or is replaced, the followers begin Tribune's own Raft group.
 */
export class ConsulFollower {
  private readonly self: Sender;
  private readonly voter: Voter;
  private readonly applier: Applier;
  private readonly verifier: Verifier;
  private readonly peers: Peers;
  private readonly relay: CallRelay;
  private readonly cutover: Cutover;
  private readonly connections = new Set<Socket>();
  private readonly stopping = new AbortController();
  private running: Promise<unknown> | undefined;
  private beginning: Promise<void> | undefined;

  constructor(
    private readonly options: ConsulFollowerOptions,
    private readonly collaborators: ConsulFollowerCollaborators,
  ) {
    const { host, store, fence, security, clock, logger } = collaborators;
    const self = (this.self = { id: options.id, address: host.address });
    const voter = (this.voter = new Voter({ self, store, clock, fence, committed: () => this.applier.wake() }));
    const applier = (this.applier = new Applier(options.importsPartially, { ...host, store, voter, logger }));
    const verifier = (this.verifier = new Verifier(options, { ...collaborators, voter, applier }));
    const peers = (this.peers = new Peers(self, security, () => host.servers()));
    const begin = (state: FirstState | undefined): Promise<void> => (this.beginning ??= this.begin(state));
    this.cutover = new Cutover(
      { ...collaborators, self, voter, applier, verifier, peers, begin, waitsForConsul: options.waitsForConsul },
      this.stopping.signal,
    );
    const source = {
      upstream: () => this.upstream(),
      isCurrent: () => this.isCurrent,
      hasPeers: () => host.machine.view.tables.entries.ofKind(PEERING).length > 0,
      isConsulServer: (address: string) =>
        host.servers().some((one) => one.address === address && one.status === 'alive' && isOfConsul(one)),
      isComplete: () => host.isReady(),
      raftStats: () => this.raftStats(),
    };
    this.relay = new CallRelay(source, security, clock);
  }

  start(): void {
    const { store, logger } = this.collaborators;
    logger.info('following the leader of Consul until the cutover', { index: store.last.index });
    this.running = Promise.all([this.cutover.run(() => this.beginning !== undefined), this.verifier.run()]);
  }

  async stop(): Promise<void> {
    this.stopping.abort();
    for (const connection of this.connections) connection.destroy();
    this.relay.close();
    this.peers.close();
    await this.closeStore();
    await Promise.all([this.running, this.beginning]);
  }

  /** Undefined when Tribune's leader has been reached. */
  get detour(): Detour | undefined {
    return this.collaborators.host.isReady() ? undefined : this.relay;
  }

  /** Whether the tables have been current at any time since the start. */
  get isCurrent(): boolean {
    return this.applier.isCurrent;
  }

  /** The time since Consul's leader was heard; Infinity while the tables are not current. */
  get contactMs(): number {
    return this.isCurrent ? this.voter.silenceMs : Infinity;
  }

  /** The address of Consul's leader, once this server counts for the quorum. Only then may the next server be replaced. */
  get leaderAddress(): string | undefined {
    const { voter, self, applier, verifier } = this;
    const peers = this.collaborators.store.peersAt(voter.commitIndex);
    const counts = peers.some(({ id, isVoter }) => id === self.id && isVoter);
    const isSound = this.isCurrent && (applier.problem ?? verifier.problem) === undefined;
    return counts && isSound ? voter.leaderAddress : undefined;
  }

  /** Why this server is not ready. */
  reason(): string {
    const { voter, peers, applier } = this;
    const names = (servers: readonly { readonly name: string }[]): string =>
      servers
        .map(({ name }) => name)
        .sort()
        .join(', ');
    if (applier.problem !== undefined) return applier.problem;
    if (this.leaderAddress !== undefined)
      return `this server follows Consul, and waits until the servers of Consul are replaced: ${names(peers.alive('consul'))}`;
    if (voter.leaderAddress !== undefined)
      return (this.isCurrent && this.verifier.problem) || 'this server is catching up with Consul, and has no vote yet';
    const missing = peers
      .others(voter.peers)
      .filter((one) => one.isVoter && (one.program === 'unknown' || !one.mayBeAlive));
    if (missing.length > 0) return `no leader is known yet: waiting for ${names(missing)}`;
    return 'no leader is known yet: the leader of Consul has not reached this server';
  }

  /** Serves a connection on which another server speaks Consul's Raft protocol. */
  accept(connection: Socket): void {
    if (this.beginning || this.connections.size >= CONNECTIONS_MAX) return void connection.destroy();
    this.connections.add(connection.setKeepAlive(true, 30_000));
    serveRaft(connection, this.self, (...request) => this.answer(...request))
      .catch((error: unknown) =>
        this.collaborators.logger.debug('a Raft connection has ended', { reason: messageOf(error) }),
      )
      .finally(() => {
        this.connections.delete(connection);
        connection.destroy();
      });
  }

  private async answer(type: number, request: Message, body: AsyncIterable<Buffer>): Promise<Fields> {
    try {
      return await this.dispatch(type, request, body);
    } catch (error) {
      if (DISK_CALLS.has((error as NodeJS.ErrnoException).syscall) && !this.beginning)
        this.collaborators.host.fail(error as Error);
      throw error;
    }
  }

  private async dispatch(type: number, request: Message, body: AsyncIterable<Buffer>): Promise<Fields> {
    const { voter } = this;
    const { store } = this.collaborators;
    switch (type) {
      case REQUEST.append:
        return voter.append(request);
      case REQUEST.snapshot:
        return voter.installSnapshot(request, body);
      case REQUEST.preVote:
        return this.cutover.isLeading ? { Term: voter.term, Granted: false, Leading: true } : voter.preVote(request);
      case REQUEST.vote:
        return voter.vote(request);
      case REQUEST.timeoutNow:
        if (request.isFromTribune) throw new Error('this is no server of Consul');
        return this.cutover.transfer(request.senderAddress || (voter.leaderAddress ?? '')).then(() => ({}));
      case REQUEST.handover:
        return acceptOffer(request, body, voter, store);
      case REQUEST.begin: {
        // A handover of a later term is the same one: the decided one is all that can be proposed again.
        const { handover } = store;
        if (!handover || handover.acceptedIn < request.term) throw new Error('this server lacks the handover');
        await (this.beginning ??= this.begin({ ...handover, chunks: store.chunksOf('handover'), isAgreed: true }));
        return {};
      }
      default:
        // These are the words by which Consul recognizes a request that a server does not know.
        throw new Error('unexpected command');
    }
  }

  private upstream(): string | undefined {
    if (this.beginning || this.cutover.isLeading) return undefined;
    // After a start, any server of Consul knows more than this one.
    const isNew = this.voter.silenceMs === Infinity && this.peers.alive('tribune').every(({ follows }) => follows);
    return this.voter.leaderAddress ?? (isNew ? this.peers.alive('consul')[0]?.address : undefined);
  }

  /** Autopilot gives a vote only to a server that answers this, and `migrate cutover` waits for all to do so. */
  private raftStats(): Fields {
    const problem = this.applier.problem ?? this.verifier.problem;
    if (problem !== undefined) throw new Error(problem);
    const { index, term } = this.collaborators.store.last;
    const LastContact = this.isCurrent ? `${Math.round(this.voter.silenceMs)}ms` : 'never';
    return { LastContact, LastTerm: term, LastIndex: index };
  }

  private async begin(state: FirstState | undefined): Promise<void> {
    const { host, store, fence, logger } = this.collaborators;
    const { directory } = this.options;
    const removed = `${directory}.removed`;
    try {
      await this.closeStore();
      await fence();
      await host.begin(state, async () => {
        await renameFile(directory, removed);
        await syncDirectory(dirname(directory));
      });
    } catch (error) {
      return host.fail(error as Error);
    }
    this.relay.endBlockingQueries();
    const leftOut = state && store.handover?.unsupported;
    if (leftOut?.length) logger.warn('the state is continued without some objects', { objects: listOfCounts(leftOut) });
    const unverified = state && store.handover?.unverified;
    if (unverified?.length)
      logger.warn('some writes were replayed, but not compared with a snapshot of Consul', {
        writes: listOfCounts(unverified),
      });
    logger.info(state ? 'continues the state of the former servers' : 'the cutover has happened: joining the servers');
    for (const { name } of this.peers.alive('consul'))
      logger.warn('a server of Consul is still running: stop it, because its stale reads are outdated', { node: name });
    void rm(removed, { recursive: true, force: true }).catch(() => undefined);
  }

  private async closeStore(): Promise<void> {
    this.verifier.close();
    await this.voter.close();
    await this.applier.close();
    await this.collaborators.store.close();
  }
}
