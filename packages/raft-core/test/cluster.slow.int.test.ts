import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { silentLogger, systemClock, systemRandom } from '@tribune/platform';
import { GrpcServer } from '@tribune/protocol';
import { eventually, freePort } from '@tribune/testkit';
import { RaftNode } from '../src/node/raft-node';
import { FileSnapshotStore } from '../src/storage/file-snapshot-store';
import { LevelLogStore } from '../src/storage/level-log-store';
import { JournalMachine } from '../src/testing/journal-machine';
import { GrpcPeerTransport } from '../src/transport/grpc-peer-transport';
import type { RaftNodeOptions } from '../src/node/options';

const text = (value: string): Uint8Array => Buffer.from(value);

/** A server with real sockets and a real disk. `stop` and `start` keep folder and port. */
class TestServer {
  machine = new JournalMachine();
  node!: RaftNode;
  address = '';
  private grpc!: GrpcServer;

  constructor(
    readonly id: string,
    private readonly folder: string,
    readonly addresses: Map<string, string>,
    private readonly options: Partial<RaftNodeOptions> = {},
  ) {}

  async start(machine = new JournalMachine()): Promise<void> {
    const { id } = this;
    if (!this.address) this.address = `127.0.0.1:${await freePort()}`;
    this.machine = machine;
    this.grpc = new GrpcServer({ security: 'plain', address: this.address }, silentLogger);
    const transport = new GrpcPeerTransport(
      { id, security: 'plain' },
      { addressBook: (peer) => this.addresses.get(peer), clock: systemClock, logger: silentLogger },
    );
    this.grpc.add('tribune.raft.v1.RaftTransport', transport.implementation());
    await this.grpc.start();
    this.addresses.set(id, this.address);
    this.node = new RaftNode(
      { id, address: this.address, freeBytesMin: 0, ...this.options },
      {
        ...this.stores(),
        transport,
        stateMachine: this.machine,
        clock: systemClock,
        random: systemRandom,
        logger: silentLogger,
      },
    );
    await this.node.start();
  }

  stores(): { logStore: LevelLogStore; snapshotStore: FileSnapshotStore } {
    return {
      logStore: new LevelLogStore({ directory: join(this.folder, this.id, 'raft'), serverId: this.id }),
      snapshotStore: new FileSnapshotStore(join(this.folder, this.id, 'snapshots'), silentLogger),
    };
  }

  async stop(): Promise<void> {
    await this.node.stop();
    await this.grpc.stop();
  }
}

describe('servers over gRPC and LevelDB', () => {
  let folder: string;
  let running: TestServer[] = [];

  beforeEach(async () => void (folder = await mkdtemp(join(tmpdir(), 'raft-'))));
  afterEach(async () => {
    for (const server of running) await server.stop();
    running = [];
    await rm(folder, { recursive: true, force: true });
  });

  const boot = async (ids: string[], options: Partial<RaftNodeOptions> = {}): Promise<TestServer[]> => {
    const addresses = new Map<string, string>();
    const servers = ids.map((id) => new TestServer(id, folder, addresses, options));
    for (const server of servers) await server.start();
    running = [...servers];
    return servers;
  };
  const share = (one: TestServer, other: TestServer): void => {
    one.addresses.set(other.id, other.address);
    other.addresses.set(one.id, one.address);
  };
  const membersOf = (servers: TestServer[]) => servers.map(({ id, address }) => ({ id, address }));
  const leaderOf = async (servers: TestServer[]): Promise<TestServer> => {
    const find = () => servers.find((server) => running.includes(server) && server.node.status().role === 'leader');
    await eventually('a leader', () => find() !== undefined);
    return find()!;
  };

  it('a single server commits, answers reads at once, and leads again directly after a restart', async () => {
    // With elections after ten minutes it leads again at once, or not within the time of this test.
    const [server] = (await boot(['a'], { electionTicks: 60_000 })) as [TestServer];
    await server.node.bootstrap(membersOf([server]));
    await leaderOf([server]);
    const outcome = await server.node.propose(text('one'));
    expect(outcome).toMatchObject({ kind: 'applied', result: 1 });
    expect(server.node.readIndex()).toMatchObject({ kind: 'confirmed' });
    await server.stop();
    await server.start();
    await leaderOf([server]);
    await eventually('the log is replayed', () => server.machine.texts.length === 1);
  });

  it('three servers replicate, survive the loss of the leader, and restore it', async () => {
    const servers = await boot(['a', 'b', 'c']);
    for (const server of servers) await server.node.bootstrap(membersOf(servers));
    const first = await leaderOf(servers);
    await Promise.all(Array.from({ length: 50 }, (_, i) => first.node.propose(text(`before ${i}`))));
    expect(await first.node.readIndex()).toMatchObject({ kind: 'confirmed' });
    await first.stop();
    running = servers.filter((server) => server !== first);
    const second = await leaderOf(running);
    expect(await second.node.propose(text('after'))).toMatchObject({ kind: 'applied' });
    await first.start();
    running = [...servers];
    await eventually('the old leader catches up', () => first.machine.texts.includes('after'));
    for (const server of servers) await eventually('all logs are equal', () => server.machine.texts.length === 51);
    expect(new Set(servers.map((server) => JSON.stringify(server.machine.journal))).size).toBe(1);
  });

  it('a server joins as a learner, is promoted, and takes over when the leader is removed', async () => {
    const [a] = (await boot(['a'])) as [TestServer];
    await a.node.bootstrap(membersOf([a]));
    await leaderOf([a]);
    await a.node.propose(text('early'));
    const [b] = (await boot(['b'])) as [TestServer];
    running = [a, b];
    share(a, b);
    expect(await a.node.changeMembership([{ kind: 'addLearner', server: membersOf([b])[0]! }])).toMatchObject({
      kind: 'changed',
    });
    await eventually('the learner catches up', () => b.machine.texts.length === 1);
    await eventually('the leader counts on the learner', () => {
      const { recovery, matchIndex } = a.node['raft']!['state'].leadership!.progress.get('b')!;
      return recovery === undefined && matchIndex > 0;
    });
    expect(await a.node.changeMembership([{ kind: 'promote', id: 'b' }])).toMatchObject({ kind: 'changed' });
    expect(a.node.status().peers.map((peer) => `${peer.id} ${peer.suffrage}`)).toEqual(['a voter', 'b voter']);
    expect(await a.node.changeMembership([{ kind: 'remove', id: 'a' }])).toMatchObject({ kind: 'changed' });
    expect(await leaderOf([b])).toBe(b);
    expect(await b.node.propose(text('late'))).toMatchObject({ kind: 'applied', result: 2 });
    expect(await a.node.propose(text('never'))).toMatchObject({ kind: 'notLeader' });
  });

  it('leadership is transferred on request', async () => {
    // The target has to win within one election timeout: 400 ms could be too short on a busy machine.
    const servers = await boot(['a', 'b', 'c'], { multiplier: 5 });
    for (const server of servers) await server.node.bootstrap(membersOf(servers));
    const leader = await leaderOf(servers);
    await leader.node.propose(text('x'));
    const target = servers.find((server) => server !== leader)!;
    expect(await leader.node.transferLeadership(target.id)).toEqual({ kind: 'transferred', leaderId: target.id });
    expect(await leader.node.propose(text('y'))).toMatchObject({ kind: 'notLeader', leaderId: target.id });
    await eventually('the target leads', () => target.node.status().role === 'leader');
    expect(await target.node.propose(text('y'))).toMatchObject({ kind: 'applied', result: 2 });
  });

  it('a follower that lags behind the log gets a snapshot', async () => {
    const servers = await boot(['a', 'b', 'c'], { snapshotThreshold: 40, trailingLogs: 5 });
    for (const server of servers) await server.node.bootstrap(membersOf(servers));
    const leader = await leaderOf(servers);
    const away = servers.find((server) => server !== leader)!;
    await away.stop();
    running = servers.filter((server) => server !== away);
    for (let i = 0; i < 100; i++) await leader.node.propose(text(`command ${i}`));
    await eventually('the log is compacted', () => leader.node.status().firstIndex > 20);
    const installed: number[] = [];
    await away.start();
    away.node.on((event) => event.kind === 'snapshotInstalled' && installed.push(event.index));
    running = [...servers];
    await eventually('the follower has caught up', () => away.machine.texts.length === 100);
    // There is a second one if the leader took it during the first transfer.
    expect(installed).not.toEqual([]);
    expect(away.machine.journal).toEqual(leader.machine.journal);
    // It can restart from this snapshot.
    await away.stop();
    await away.start();
    await eventually('the follower has caught up again', () => away.machine.texts.length === 100);
  });

  it('a restarting server completes a quorum while it loads its snapshot, and applies the log afterwards', async () => {
    const servers = await boot(['a', 'b', 'c'], { snapshotThreshold: 10 });
    for (const server of servers) await server.node.bootstrap(membersOf(servers));
    const first = await leaderOf(servers);
    for (let i = 0; i < 20; i++) await first.node.propose(text(`command ${i}`));
    const [slow, away] = servers.filter((server) => server !== first) as [TestServer, TestServer];
    await eventually('a snapshot', () => slow.node.status().snapshotIndex > 0);
    await Promise.all([slow.stop(), away.stop()]);
    running = [first, slow];
    const machine = new JournalMachine();
    let load!: () => void;
    const mayLoad = new Promise<void>((resolve) => (load = resolve));
    const restore = machine.restore.bind(machine);
    machine.restore = (chunks, index) => mayLoad.then(() => restore(chunks, index));
    const started = slow.start(machine);
    await eventually('a quorum', async () => (await first.node.readIndex()).kind === 'confirmed');
    expect(await first.node.propose(text('meanwhile'))).toMatchObject({ kind: 'applied' });
    expect(machine.texts).toEqual([]);
    load();
    await started;
    await eventually('the same index', () => machine.appliedIndex === first.machine.appliedIndex);
    expect(machine.journal).toEqual(first.machine.journal);
  });

  it('a snapshot that cannot be loaded fails the start, and leaves the data to the next one', async () => {
    const [server] = (await boot(['a'], { snapshotThreshold: 2 })) as [TestServer];
    await server.node.bootstrap(membersOf([server]));
    await leaderOf([server]);
    for (let i = 0; i < 5; i++) await server.node.propose(text(`command ${i}`));
    await eventually('a snapshot', () => server.node.status().snapshotIndex > 0);
    await server.stop();
    const broken = Object.assign(new JournalMachine(), { restore: () => Promise.reject(new Error('unknown format')) });
    await expect(server.start(broken)).rejects.toThrow('unknown format');
    await server.stop();
    await server.start();
    await eventually('all commands', () => server.machine.texts.length === 5);
  });

  it('a write whose append failed is unknown, never refused, and the node stops', async () => {
    const [server] = (await boot(['a'])) as [TestServer];
    await server.node.bootstrap(membersOf([server]));
    await leaderOf([server]);
    const failed = new Promise((resolve) => server.node.on((event) => event.kind === 'failed' && resolve(event.error)));
    const append = jest.spyOn(LevelLogStore.prototype, 'append').mockRejectedValue(new Error('input/output error'));
    expect(await server.node.propose(text('lost?'))).toMatchObject({ kind: 'unknown' });
    await expect(failed).resolves.toMatchObject({ message: 'input/output error' });
    append.mockRestore();
    expect(await server.node.propose(text('later'))).toMatchObject({ kind: 'refused' });
    expect(server.node.status().failure).toBeDefined();
  });

  it('refuses large commands, and proposals when the disk is nearly full', async () => {
    const [server] = (await boot(['a'], { commandBytesMax: 100 })) as [TestServer];
    await server.node.bootstrap(membersOf([server]));
    await leaderOf([server]);
    expect(await server.node.propose(new Uint8Array(101))).toMatchObject({ kind: 'refused', retryable: false });
    await server.stop();
    jest.spyOn(LevelLogStore.prototype, 'freeBytes').mockResolvedValue(0);
    Object.assign(server, { options: { freeBytesMin: 1 } });
    await server.start();
    await leaderOf([server]);
    expect(await server.node.propose(text('x'))).toMatchObject({ kind: 'refused', retryable: true });
    jest.restoreAllMocks();
  });

  it('refuses to bootstrap twice', async () => {
    const [server] = (await boot(['a'])) as [TestServer];
    await server.node.bootstrap(membersOf([server]));
    await expect(server.node.bootstrap(membersOf([server]))).rejects.toMatchObject({
      code: 'RAFT_ALREADY_BOOTSTRAPPED',
    });
  });

  it('a server that lost acknowledged entries is restored by the others', async () => {
    const servers = await boot(['a', 'b', 'c']);
    for (const server of servers) await server.node.bootstrap(membersOf(servers));
    const leader = await leaderOf(servers);
    for (let i = 0; i < 20; i++) await leader.node.propose(text(`command ${i}`));
    const hurt = servers.find((server) => server !== leader)!;
    await eventually('the follower has caught up', () => hurt.machine.texts.length === 20);
    for (const server of servers) await server.stop();
    await rm(join(folder, hurt.id, 'raft', 'log'), { recursive: true });
    running = [hurt];
    await hurt.start();
    // Started alone, so that no other server restores it before the check.
    expect(hurt.node.status()).toMatchObject({ recovering: true, lastIndex: 0 });
    const others = servers.filter((server) => server !== hurt);
    for (const server of others) await server.start();
    running = servers;
    const healer = await leaderOf(others);
    await healer.node.propose(text('after the damage'));
    await eventually('the log is complete again', () => !hurt.node.status().recovering);
    await eventually('the follower has caught up', () => hurt.machine.texts.length === 21);
    expect(hurt.machine.journal).toEqual(healer.machine.journal);
  });
});
