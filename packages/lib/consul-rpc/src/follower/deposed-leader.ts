import { consulStateOf, type Position, type RaftPeer } from '@tribune/consul-data/follower';
import { MsgpackWriter } from '@tribune/formats/msgpack';
import { messageOf, sleep, type Clock, type Logger, type Security } from '@tribune/platform';
import type { StateMachine } from '@tribune/state-store';
import { RaftClient } from './connection';
import { packed, REQUEST, type Sender } from './messages';
import type { Peer } from './peers';

/** The pause between two states is at least this long, and as long as the last one took to encode. Milliseconds. */
const PAUSE_MS = 500;
/** Consul's `leave` takes about 18 s. */
const REFRESH_MS_MAX = 120_000;
const TRANSFER_MS = 30_000;
/** The state is held in memory while it is sent. */
const STATE_BYTES_MAX = 64 << 20;
const SNAPSHOT_VERSION = 1;
const [VOTER, NON_VOTER] = [0, 1];

export interface DeposedLeaderCollaborators {
  readonly self: Sender;
  readonly machine: StateMachine;
  readonly security: Security;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** The end of Consul's log, and its Raft group. */
export interface ConsulEnd extends Position {
  readonly peers: readonly RaftPeer[];
}

/**
 * Sends Tribune's state to a server of Consul as snapshots, whenever it has changed, until that server stops. Only a snapshot ends
 * the blocking queries and streams that wait there. Most of them then continue at Tribune's leader, and stale ones see the new state.
 *
 * Call this only when Tribune has a leader. A majority has then left Consul's group, so the snapshots cannot win it an election.
 */
export class DeposedLeader {
  private sent = 0;

  constructor(
    private readonly peer: Pick<Peer, 'name' | 'address'>,
    private readonly end: ConsulEnd,
    private readonly collaborators: DeposedLeaderCollaborators,
  ) {}

  async refresh(signal: AbortSignal): Promise<void> {
    const { machine, clock, logger } = this.collaborators;
    const untilMs = clock.monotonicMs() + REFRESH_MS_MAX;
    try {
      for (let known = -1; !signal.aborted && clock.monotonicMs() < untilMs;) {
        const [startedMs, { revision }] = [clock.monotonicMs(), machine];
        const state = revision === known ? undefined : await this.state();
        const pause = sleep(clock, Math.max(PAUSE_MS, clock.monotonicMs() - startedMs), signal);
        if (state && (await this.send(state))) known = revision;
        await pause;
      }
    } catch (error) {
      // The usual reason is that it has stopped.
      logger.info('the server of Consul gets no more changes', { node: this.peer.name, reason: messageOf(error) });
    }
  }

  private async state(): Promise<readonly Buffer[]> {
    const { tables, revision } = this.collaborators.machine.snapshot();
    const pieces: Buffer[] = [];
    let bytes = 0;
    for await (const piece of consulStateOf(tables, revision)) {
      if ((bytes += piece.length) > STATE_BYTES_MAX) throw new Error('the state is too large: stop that server now');
      pieces.push(piece);
      // Requests are served meanwhile.
      await new Promise(setImmediate);
    }
    return pieces;
  }

  /** It uses a connection of its own, so that heartbeats do not wait. */
  private async send(state: readonly Buffer[]): Promise<boolean> {
    const { self, security } = this.collaborators;
    const { index, term, peers } = this.end;
    const Servers = peers.map(({ id, address, isVoter }) => ({
      ID: id,
      Address: address,
      Suffrage: isVoter ? VOTER : NON_VOTER,
    }));
    const client = new RaftClient(this.peer.address, self, security);
    try {
      // Consul answers this outdated heartbeat with its term. Tribune refuses it, if it has taken that server's place.
      const current = await client.ask(REQUEST.append, { Term: 0, Leader: self.address }, TRANSFER_MS);
      const request = {
        ...{ SnapshotVersion: SNAPSHOT_VERSION, Term: current.term, Leader: self.address },
        ...{ LastLogIndex: index + ++this.sent, LastLogTerm: term },
        ...{ Configuration: packed(new MsgpackWriter(), { Servers }).finish(), ConfigurationIndex: index },
        Size: state.reduce((sum, piece) => sum + piece.length, 0),
      };
      return (await client.ask(REQUEST.snapshot, request, TRANSFER_MS, state)).flag('Success');
    } finally {
      client.close();
    }
  }
}
