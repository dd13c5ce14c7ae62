import { messageOf, sleep, type Clock, type Logger, type Random } from '@tribune/platform';
import { DELETED_PEERING, PEERING } from '@tribune/model';
import { RpcStatus, type PeerConnection } from '@tribune/protocol';
import { displayName, inDefaultTenant } from '@tribune/tenancy';
import type { SingleTask } from '../../replication/single-tasks';
import { peeringOf, peeringWithId, type Peering } from '../peering';
import { adviceFor } from './advice';
import { authoritiesOf, connectTo, statusOf } from './dialing';
import { IncomingMessages } from './incoming-messages';
import { deletedPeering, LOST_MS, type PeerStreams } from './peer-streams';
import type { Role } from './session';

/** Milliseconds. */
const LOOK_MS = 5_000;
const PAUSE_MS_MIN = 250;
const PAUSE_MS_MAX = 16_000;
/** A follower refuses the stream. Behind a load balancer, the next attempt may reach the leader. */
const FOLLOWER_RETRIES = 5;
/** Nobody can do anything about it but an operator. */
const REFUSED_MS = 60_000;
/** The other cluster may be gone for ever. */
const FAREWELLS_MAX = 20;

export interface DialerPorts {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** Mesh gateways here, through which the peers are to be reached. None: directly. */
  readonly ownGateways: () => readonly string[];
}

/** Connects to the peers whose tokens this cluster has used. One server does it. */
export class PeerDialer implements SingleTask {
  constructor(
    private readonly datacenter: string,
    private readonly streams: PeerStreams,
    private readonly ports: DialerPorts,
  ) {}

  async run(signal: AbortSignal): Promise<void> {
    const links = new Map<string, Promise<void>>();
    while (!signal.aborted) {
      for (const { ID } of this.dialed())
        if (!links.has(ID))
          links.set(
            ID,
            this.keep(ID, signal).finally(() => links.delete(ID)),
          );
      await this.markOrphans();
      await this.streams.rows.forgetStrangers().catch(() => undefined);
      await this.rest(LOOK_MS, signal);
    }
    await Promise.all(links.values());
  }

  private dialed(): readonly Peering[] {
    const { view, deleted } = this.streams.rows;
    const all = view.tables.entries.ofKind(PEERING).map(peeringOf);
    const active = all.filter(({ State }) => State === 'ACTIVE');
    return [...active, ...deleted].filter(({ stream }) => stream?.peerId !== undefined);
  }

  /** Streams end with their server. Nobody else would say that the peer is not connected. */
  private async markOrphans(): Promise<void> {
    const { view } = this.streams.rows;
    const { nodes, checks, entries } = view.tables;
    const isGone = (server: string | undefined): boolean =>
      server !== undefined &&
      (!nodes.get(inDefaultTenant(server)) ||
        checks
          .onNode(inDefaultTenant(server))
          .some(({ checkId, status }) => checkId === 'serfHealth' && status === 'critical'));
    for (const { ID, State, stream, isFailing } of entries.ofKind(PEERING).map(peeringOf))
      if (State === 'ACTIVE' && !isFailing && isGone(stream?.server))
        await this.streams.markFailing(ID, { wasAt: (last) => isGone(last?.server) }).catch(() => undefined);
  }

  /** Holds one stream after the other until the peering ends. */
  private async keep(id: string, signal: AbortSignal): Promise<void> {
    const { clock, random, logger } = this.ports;
    const { view } = this.streams.rows;
    let told = '';
    let lostMs = clock.monotonicMs();
    for (let turn = 0, failures = 0, followers = 0; !signal.aborted; turn++) {
      const peering = peeringWithId(view.tables, id) ?? deletedPeering(this.streams, id);
      if (peering?.State !== 'ACTIVE' || peering.stream?.peerId === undefined) return;
      const addresses = [...this.ports.ownGateways(), ...(peering.contact?.addresses ?? [])];
      const startMs = clock.monotonicMs();
      const error = await this.dial(peering, addresses[turn % addresses.length]!, signal);
      if (signal.aborted || error === undefined) continue;
      const code = statusOf(error);
      const isFollower = code === RpcStatus.FAILED_PRECONDITION;
      followers = isFollower ? (followers + 1) % (FOLLOWER_RETRIES + 1) : 0;
      if (followers > 0) continue;
      const nowMs = clock.monotonicMs();
      failures = nowMs - startMs > PAUSE_MS_MAX ? 1 : failures + 1;
      if (failures === 1) lostMs = nowMs;
      if (failures > FAREWELLS_MAX && !peeringWithId(view.tables, id)) return this.streams.rows.forgetDeleted(peering);
      const known = { authorities: authoritiesOf(peering, view.tables), nowMs: clock.wallMs() };
      const advice = adviceFor(error, known);
      const reason = advice ?? messageOf(error);
      // A follower sends us on to the next address, which is no news.
      if (reason !== told && failures >= addresses.length)
        logger.warn('no stream to the peer', {
          peer: displayName(peering.Name),
          reason: (told = reason),
          ...(advice !== undefined && { error: messageOf(error) }),
        });
      if (nowMs - lostMs >= LOST_MS) await this.streams.markFailing(id, { reason }).catch(() => undefined);
      if (!isFollower && turn % addresses.length < addresses.length - 1) continue;
      const rounds = Math.floor(failures / addresses.length);
      const pauseMs = advice !== undefined ? REFUSED_MS : Math.min(PAUSE_MS_MAX, PAUSE_MS_MIN * 2 ** rounds);
      await this.rest(pauseMs * (0.75 + random.next() / 2), signal);
    }
  }

  /** Ends early when a peering changes: an operator may have used a new token. */
  private rest(ms: number, signal: AbortSignal): Promise<void> {
    const kinds = [`entries/${PEERING}`, `entries/${DELETED_PEERING}`];
    return sleep(this.ports.clock, ms, signal, (wake) => this.streams.rows.view.park(kinds, wake));
  }

  /** Undefined after a stream that ended as it should. */
  private async dial(peering: Peering, address: string, signal: AbortSignal): Promise<unknown> {
    const { view } = this.streams.rows;
    let connection: PeerConnection | undefined;
    const { peerId = '', secret = '' } = peering.stream ?? {};
    const role: Role = { kind: 'dialer', peerId, secret, datacenter: this.datacenter };
    try {
      // A server that has restarted has only its last snapshot at first, and would export instances that are gone.
      await this.streams.rows.current();
      // The peering may have been established again since that snapshot.
      const { stream = peering.stream } = peeringWithId(view.tables, peering.ID) ?? {};
      if (signal.aborted || stream?.secret !== peering.stream?.secret) return undefined;
      connection = connectTo(address, peering, view.tables);
      const call = connection.openStream();
      const messages = new IncomingMessages(call);
      const stop = (): void => messages.close(new Error('another server connects to the peer'));
      signal.addEventListener('abort', stop, { once: true });
      try {
        const end = await this.streams.hold(peering, call, messages, role);
        return end === 'ended' ? new Error('the peer has ended the stream') : undefined;
      } finally {
        signal.removeEventListener('abort', stop);
        call.cancel();
      }
    } catch (error) {
      return error;
    } finally {
      // Consul sees the end of a stream only with that of its connection.
      connection?.close();
    }
  }
}
