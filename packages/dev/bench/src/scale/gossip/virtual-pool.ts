import { setTimeout as pause } from 'node:timers/promises';
import { briskDefaults as profile } from '@tribune/gossip';
import {
  BroadcastQueue,
  gossipMetrics,
  Keyring,
  measureMessage,
  PoolTransport,
  pushPullIntervalMs,
  retransmitLimit,
  type Endpoint,
  type Message,
  type StateExchange,
} from '@tribune/gossip/testing';
import { Metrics, systemRandom } from '@tribune/platform';
import { GOSSIP_KEY } from '@tribune/testkit';
import { nodeOf, portsOf, serverName, SERVERS, ZONES, type Plan } from '../plan';
import { newsOf, PoolMembers, zoneHost, type News } from './pool-members';

const NOTHING = new Uint8Array();
const PACKET_BYTES = 1_300;
const COMPOUND_ENTRY_BYTES = 2;

interface Server extends Endpoint {
  readonly name: string;
  readonly queue: BroadcastQueue<Message>;
}

/**
 * The gossip of the virtual agents, in memberlist's wire format. Each server gets what one member of such a pool gets: probes, acks,
 * broadcasts and state exchanges, at their real rates. What the agents would send to one another is left out.
 */
export class VirtualPool {
  private readonly members: PoolMembers;
  private readonly servers: readonly Server[];
  private readonly transports: readonly PoolTransport[];
  private readonly awaited = new Map<number, () => void>();
  private readonly failedZones = new Set<number>();
  private seqNo = 0;

  constructor(private readonly plan: Plan) {
    const port = portsOf(plan).serf_lan;
    this.members = new PoolMembers(plan);
    this.servers = SERVERS.map((host, place) => ({
      name: serverName(place),
      host,
      port,
      queue: new BroadcastQueue(8_192),
    }));
    this.transports = Array.from({ length: ZONES }, (_, zone) => this.transportOf(zone, port));
  }

  /** All agents join with one state exchange for each server. */
  async start(): Promise<void> {
    await Promise.all(this.transports.map((transport) => transport.open()));
    for (const server of this.servers) await this.exchange(server, true);
    for (const server of this.servers) {
      void repeat(profile.probeIntervalMs, () => this.probe(server));
      void repeat(profile.gossipIntervalMs / profile.gossipNodes, () => this.gossip(server));
      const intervalMs = pushPullIntervalMs(profile.pushPullIntervalMs, this.plan.members);
      void repeat(intervalMs, () => this.exchange(server, false).catch(() => undefined));
    }
  }

  /** The zone falls silent. Each of its members is probed about once in each interval, and then suspected. */
  fail(zone: number): void {
    this.failedZones.add(zone);
    for (const { name } of this.members.fail(zone))
      void pause(profile.probeIntervalMs * (1 + systemRandom.next())).then(() => this.suspect(name));
  }

  private transportOf(zone: number, port: number): PoolTransport {
    const security = {
      label: '',
      keyring: new Keyring([Buffer.from(GOSSIP_KEY, 'base64')]),
      verifyIncoming: true,
      verifyOutgoing: true,
    };
    const limits = { streamTimeoutMs: profile.streamTimeoutMs, connectionsMax: 128 };
    return new PoolTransport(
      { pool: 'lan', name: '', bindAddress: zoneHost(zone), port, ...security, ...limits },
      {
        message: (message, from) => this.failedZones.has(zone) || this.receive(zone, message, from),
        packetEnd: () => undefined,
        exchange: async (remote) => (this.failedZones.has(zone) ? new Promise(() => undefined) : this.merge(remote)),
        malformed: (error) => console.error('a server has sent malformed gossip', error),
      },
      gossipMetrics(new Metrics()),
    );
  }

  private receive(zone: number, message: Message, from: Endpoint): void {
    const ack = (seqNo: number): void => this.send(zone, from, [{ kind: 'ack', seqNo, payload: NOTHING }]);
    switch (message.kind) {
      case 'ping':
        return ack(message.seqNo);
      case 'indirectPing':
        if (this.members.answers(message.node)) return ack(message.seqNo);
        return void this.ping({ ...message.target, name: message.node }, profile.probeTimeoutMs).then((isAlive) =>
          isAlive ? ack(message.seqNo) : this.send(zone, from, [{ kind: 'nack', seqNo: message.seqNo }]),
        );
      case 'ack':
        return this.awaited.get(message.seqNo)?.();
      case 'alive':
      case 'suspect':
      case 'dead':
        return this.learn(message);
      default:
        return;
    }
  }

  private learn(news: News): void {
    const result = this.members.learn(news);
    if (result) this.broadcast(result);
  }

  private broadcast(message: News): void {
    for (const { queue } of this.servers) queue.add({ message, size: measureMessage(message), name: message.node });
  }

  /** Other members confirm the suspicion one after the other, which shortens the time until the servers believe it. */
  private async suspect(node: string): Promise<void> {
    const incarnation = this.members.get(node)?.incarnation ?? 0;
    for (let witness = 0; witness <= profile.indirectChecks; witness++) {
      const news = { kind: 'suspect', node, incarnation, from: nodeOf(this.plan, witness * ZONES) } as const;
      this.members.learn(news);
      const known = this.members.get(node);
      if (known?.state !== 'suspect' || known.incarnation !== incarnation) return;
      this.broadcast(news);
      await pause(profile.probeIntervalMs);
    }
  }

  private async probe(server: Server): Promise<void> {
    const known = this.members.get(server.name)!;
    const isAlive = await this.ping(server, profile.probeIntervalMs);
    if (!isAlive && known.state === 'alive') void this.suspect(server.name);
    // Members tell a suspected one about it, so that it can refute.
    if (isAlive && known.state !== 'alive') this.send(0, server, [newsOf(known, nodeOf(this.plan, 0))]);
  }

  private ping(to: Endpoint & { readonly name: string }, timeoutMs: number): Promise<boolean> {
    const seqNo = ++this.seqNo;
    this.send(0, to, [{ kind: 'ping', seqNo, node: to.name }]);
    return new Promise<boolean>((resolve) => {
      this.awaited.set(seqNo, () => resolve(true));
      // An ack that waits in the socket of this process is read first.
      setTimeout(() => setImmediate(resolve, false), timeoutMs);
    }).finally(() => this.awaited.delete(seqNo));
  }

  private gossip(server: Server): void {
    const limit = retransmitLimit(profile.retransmitMult, this.plan.members);
    const messages = server.queue.take(COMPOUND_ENTRY_BYTES, PACKET_BYTES, limit);
    if (messages.length > 0) this.send(0, server, messages);
  }

  private send(zone: number, { host, port }: Endpoint, messages: readonly Message[]): void {
    this.transports[zone]!.send({ to: { host, port }, messages, checksum: true });
  }

  private async exchange(server: Server, join: boolean): Promise<void> {
    this.merge(await this.transports[0]!.exchange(server, { join, states: this.members.all, userState: NOTHING }));
  }

  private merge({ join, states }: StateExchange): StateExchange {
    for (const state of states) this.learn(newsOf(state, nodeOf(this.plan, 0)));
    return { join, states: this.members.all, userState: NOTHING };
  }
}

async function repeat(intervalMs: number, work: () => unknown): Promise<never> {
  for (await pause(intervalMs * systemRandom.next()); ; await pause(intervalMs)) void work();
}
