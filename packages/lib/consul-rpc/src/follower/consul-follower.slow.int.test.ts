import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openFollowerStore } from '@tribune/consul-data/follower';
import { consulArchiveOf } from '@tribune/consul-data/testing';
import { MsgpackWriter } from '@tribune/formats/msgpack';
import { systemClock, systemRandom } from '@tribune/platform';
import { StateMachine } from '@tribune/state-store';
import { eventually, freePort, RecordingLogger } from '@tribune/testkit';
import { PROTOCOL } from '../detour';
import { headOn, snapshotRequest } from '../transport/snapshot-messages';
import { RaftClient, serveRaft } from './connection';
import { ConsulFollower } from './consul-follower';
import { packed, REQUEST } from './messages';

let folder;
let servers;
const members = () =>
  servers.map(({ id, port, build, status = 'alive' }) => ({
    name: id,
    address: '127.0.0.1',
    status,
    tags: { role: 'consul', id, port: String(port), build },
  }));

/** Listens as a server does, and passes Raft's connections on. */
class Listener {
  sockets = new Set();
  constructor(id, port, build) {
    Object.assign(this, { id, port, build, address: `127.0.0.1:${port}` });
  }
  async listen(accept) {
    this.server = createServer((socket) => {
      this.sockets.add(socket.on('error', () => undefined));
      socket.once('readable', () => {
        const [protocol] = socket.read(1) ?? [];
        if (protocol === PROTOCOL.snapshot) void this.sendSnapshot?.(socket);
        else if (protocol !== undefined) accept(socket);
      });
    });
    await once(this.server.listen(this.port, '127.0.0.1'), 'listening');
    return this;
  }
  async stop() {
    this.server?.close();
    for (const socket of this.sockets) socket.destroy();
  }
}

/** On a busy machine, the last comparison must not reach its time limit. */
const patientClock = Object.assign(Object.create(systemClock), {
  setTimer: (ms, ...rest) => systemClock.setTimer(ms === 750 ? 100_000 : ms, ...rest),
});

class Tribune extends Listener {
  async start({ waitsForConsul = true } = {}) {
    const directory = join(folder, this.id);
    this.machine = new StateMachine();
    this.store = await openFollowerStore(directory);
    const host = {
      address: this.address,
      machine: this.machine,
      servers: members,
      statusOf: async (address) => {
        const { first } = servers.find((one) => one.address === address);
        return { leaderId: '', commitIndex: first ? first.index + 1e9 : 0 };
      },
      firstIndexAfter: ({ index }) => index + 1e9,
      begin: async (state, stored) => {
        const machine = new StateMachine();
        const builder = machine.restore(state.index);
        for await (const chunk of state.chunks) builder.push(chunk);
        builder.finish();
        await stored();
        this.first = { index: state.index, hash: machine.hash(), keys: keysOf(machine) };
      },
      campaign: () => undefined,
      isReady: () => this.first !== undefined,
      fail: (error) => (this.failure = error),
    };
    this.logger = new RecordingLogger();
    const ports = { security: 'plain', clock: patientClock, random: systemRandom, logger: this.logger };
    const fence = async () => void (this.isFenced = true);
    const options = { id: this.id, directory, importsPartially: false, datacenter: 'dc1', token: 'configured' };
    this.follower = new ConsulFollower({ ...options, waitsForConsul }, { ...ports, host, store: this.store, fence });
    this.follower.start();
    return this.listen((socket) => this.follower.accept(socket));
  }
  async stop() {
    await super.stop();
    await this.follower?.stop();
  }
}

/** Sends what a test tells it to, grants every vote, and records what it gets. */
class Consul extends Listener {
  received = [];
  lastIndex = 0;
  start() {
    return this.listen((socket) =>
      serveRaft(socket, this, async (type, request) => {
        this.received.push({ type, request });
        if (type === this.ignoredType) await once(socket, 'close');
        const Success = request.previous.index <= this.lastIndex;
        if (type === REQUEST.append && Success) this.lastIndex += request.entries.length;
        return { Tribune: false, Term: request.term, Granted: true, Success, LastLog: this.lastIndex };
      }).catch(() => undefined),
    );
  }
  async leave() {
    await this.stop();
    this.status = 'left';
  }
  /** The snapshot is at index 50. Without `records`, the request is refused. */
  async sendSnapshot(socket) {
    // A follower that stops can close the connection before it has sent its request.
    const head = await headOn(socket).catch(() => undefined);
    if (!head) return;
    this.token = snapshotRequest.read(head).Token;
    socket.write(packed(new MsgpackWriter(), { Error: this.records ? '' : 'Permission denied' }).finish());
    socket.end(this.records && (await consulArchiveOf(this.records)));
  }
  async ask(to, type, request) {
    const client = new RaftClient(to.address, this, 'plain');
    return client.ask(type, { ...request, Tribune: false }, 60_000).finally(() => client.close());
  }
  async append(to, Term, Entries, LeaderCommitIndex = 0, PrevLogTerm = 1) {
    const PrevLogEntry = Entries[0].Index - 1;
    const request = { Term, Entries, LeaderCommitIndex, PrevLogEntry, PrevLogTerm: PrevLogEntry && PrevLogTerm };
    return (await this.ask(to, REQUEST.append, request)).flag('Success');
  }
  /** A follower refuses the transfer until it is connected to a majority. Meanwhile it gets heartbeats, as from a real leader. */
  async transferTo(successor) {
    const { cutover } = successor.follower;
    await eventually('connections to a majority', async () => {
      await this.ask(successor, REQUEST.append, { Term: 1, Entries: [], PrevLogEntry: 0, PrevLogTerm: 0 });
      const { followers, needed } = cutover.election(true);
      return !cutover.attempt && followers.filter(({ client }) => client.isOpen).length >= needed;
    });
    await this.ask(successor, REQUEST.timeoutNow, {});
  }
  async hasVote(of, Term, LastLogIndex, LastLogTerm) {
    const request = { Term, LastLogIndex, LastLogTerm, LeadershipTransfer: true };
    return (await this.ask(of, REQUEST.vote, request)).flag('Granted');
  }
}

const keysOf = (machine) => ['a', 'b', 'c'].filter((key) => machine.view.tables.kv.get(key));
const write = (Index, Term, Key, Op = 'set') => {
  const Data = packed(new MsgpackWriter().byte(2), { Op, DirEnt: { Key, Value: 'x' } }).finish();
  return { Index, Term, Type: 0, Data };
};
const configuration = () => {
  const Servers = servers.map(({ id, address }) => ({ ID: id, Address: address, Suffrage: 0 }));
  return { Index: 1, Term: 1, Type: 5, Data: packed(new MsgpackWriter(), { Servers }).finish() };
};

/** Names that begin with `t` are Tribune's. All have the first two entries, which are committed. */
async function group(...ids) {
  servers = [];
  for (const id of ids) {
    const port = await freePort();
    servers.push(id[0] === 't' ? new Tribune(id, port, '2.1.0:tribune') : new Consul(id, port, '1.22.7:x'));
  }
  await Promise.all(servers.map((server) => server.start()));
  for (const server of servers.filter((one) => one instanceof Tribune))
    expect(await servers[0].append(server, 1, [configuration(), write(2, 1, 'a')], 2)).toBe(true);
  return servers;
}

beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'follower-'))));
afterEach(async () => {
  await Promise.all(servers.map((server) => server.stop()));
  rmSync(folder, { recursive: true });
  expect(servers.flatMap(({ failure }) => failure ?? [])).toEqual([]);
});

test('applies only what is committed, and takes the log of a later leader after a restart', async () => {
  const [c1, c2, t] = await group('c1', 'c2', 't');
  expect(await c1.append(t, 1, [write(3, 1, 'b')], 2)).toBe(true);
  expect(await c1.append(t, 1, [write(9, 1, 'b')], 2)).toBe(false);
  await eventually('the key', async () => t.follower.isCurrent);
  expect(keysOf(t.machine)).toEqual(['a']);
  await t.stop();
  await t.start();
  expect(await c2.append(t, 2, [write(3, 2, 'c')], 3)).toBe(true);
  await eventually('the key', async () => t.follower.isCurrent);
  expect(keysOf(t.machine)).toEqual(['a', 'c']);
  expect(await c1.append(t, 1, [write(4, 1, 'b')], 4)).toBe(false);
});

test('votes once in a term, also across a restart, and never for an older log', async () => {
  const [c1, c2, t] = await group('c1', 'c2', 't');
  expect(await c1.hasVote(t, 50, 2, 1)).toBe(true);
  await t.stop();
  await t.start();
  expect(await c2.hasVote(t, 50, 2, 1)).toBe(false);
  expect(await c2.hasVote(t, 51, 1, 1)).toBe(false);
});

test('waits for the last server of Consul while that restarts', async () => {
  const [c, t1, t2] = await group('c', 't1', 't2');
  await c.stop();
  c.status = 'failed';
  const looks = [t1, t2].map(({ follower }) => jest.spyOn(follower.cutover, 'withoutLeader'));
  await eventually('several looks for a leader', async () => looks.every(({ mock }) => mock.calls.length >= 3));
  expect(t1.follower.reason()).toBe('no leader is known yet: waiting for c');
  c.status = 'alive';
  await c.start();
  expect([await c.hasVote(t1, 2, 2, 1), await c.append(t1, 2, [write(3, 2, 'b')], 3)]).toEqual([true, true]);
  expect([t1.isFenced, t2.isFenced]).toEqual([undefined, undefined]);
});

test.each([
  ['has left', ([c]) => (c.status = 'left')],
  ['is replaced', ([c]) => (c.build = '2.1.0:tribune')],
  [
    'is declared lost',
    async ([, ...followers]) => {
      for (const one of followers) await one.stop().then(() => one.start({ waitsForConsul: false }));
    },
  ],
])('takes over when the last server of Consul %s, with a write that only one follower has', async (_how, giveUp) => {
  const [c, t1, t2] = await group('c', 't1', 't2');
  await c.append(t2, 1, [write(3, 1, 'b')], 2);
  await c.stop();
  await giveUp(servers);
  await eventually('both begin', async () => Boolean(t1.first && t2.first));
  expect(t1.first).toEqual({ ...t2.first, index: 3, keys: ['a', 'b'] });
  expect([t1.isFenced, t2.isFenced]).toEqual([true, true]);
  await expect(c.append(t1, 99, [write(3, 99, 'c')])).rejects.toThrow();
});

test('takes over when the last server of Consul steps down, and has it forward its calls', async () => {
  const [c, t1, t2] = await group('c', 't1', 't2');
  await c.transferTo(t1);
  await eventually('both begin', async () => Boolean(t1.first && t2.first));
  const { request } = await eventually('a heartbeat', async () =>
    c.received.find(({ type }) => type === REQUEST.append),
  );
  expect([request.senderAddress, request.term, request.entries]).toEqual([t1.address, 2, []]);
});

test('sends the deposed leader each new state as a snapshot, which ends its blocking queries', async () => {
  const [c, t1] = await group('c', 't1', 't2');
  await c.transferTo(t1);
  const snapshots = () => c.received.filter(({ type }) => type === REQUEST.snapshot).map(({ request }) => request.last);
  await eventually('the first snapshot', async () => snapshots().length === 1);
  t1.machine.skipTo(1e9);
  await eventually('the second one', async () => snapshots().length === 2);
  // Their term is that of Consul's log, so they are never newer than the handover.
  expect(snapshots()).toEqual([3, 4].map((index) => ({ index, term: 1 })));
});

test('joins a successor that has no leader, with a state that cannot win against it', async () => {
  const [c, t1, t2] = await group('c', 't1', 't2');
  await t1.stop();
  t1.first = { index: 2 };
  await c.stop();
  expect(await eventually('it begins', async () => t2.first)).toMatchObject({ index: 0, keys: ['a'] });
});

test('does not interrupt a follower that is slow with its handover', async () => {
  const [c, ...followers] = await group('c', 't1', 't2', 't3');
  const [slow] = followers;
  const { stageHandover } = slow.store;
  let staged = 0;
  slow.store.stageHandover = async (...given) => {
    staged++;
    await new Promise((resolve) => setTimeout(resolve, 1_500));
    return stageHandover.apply(slow.store, given);
  };
  await c.transferTo(slow);
  await eventually('all begin', async () => followers.every(({ first }) => first));
  expect([staged, ...followers.map(({ store }) => store.vote.term)]).toEqual([1, 2, 2, 2]);
});

test('does not take over without a majority, and lets Consul go on', async () => {
  const [c, t1, t2] = await group('c', 't1', 't2');
  await t2.stop();
  await expect(c.ask(t1, REQUEST.timeoutNow, {})).rejects.toThrow('no majority');
  expect(await c.append(t1, 1, [write(3, 1, 'b')], 3)).toBe(true);
  expect([t1.first, t1.isFenced]).toEqual([undefined, undefined]);
});

test('passes a transfer on while another voter runs Consul', async () => {
  const [c1, c2, t1] = await group('c1', 'c2', 't1', 't2', 't3');
  c2.lastIndex = 2;
  await c1.ask(t1, REQUEST.timeoutNow, {});
  expect(c2.received.map(({ type }) => type)).toEqual([REQUEST.append, REQUEST.timeoutNow]);
  expect(t1.store.vote.term).toBe(1);
});

test('passes a transfer on to a voter of Consul that does not report the end of its log', async () => {
  const [c1, c2, t1] = await group('c1', 'c2', 't1', 't2', 't3');
  c2.ignoredType = REQUEST.append;
  await c1.ask(t1, REQUEST.timeoutNow, {});
  expect(c2.received.map(({ type }) => type)).toContain(REQUEST.timeoutNow);
  expect(t1.store.vote.term).toBe(1);
});

describe('a handover whose proposer has failed', () => {
  async function offered(to) {
    const handover = { index: 2, term: 2, acceptedIn: 2, peers: to.store.peersAt(), unsupported: [] };
    const offer = { Term: 2, Handover: JSON.stringify(handover), Size: 0 };
    expect((await servers[0].ask(to, REQUEST.handover, offer)).flag('Success')).toBe(true);
    await to.stop();
    await to.start();
  }

  test('bars Consul from elections, and is completed as it was', async () => {
    const [c, t1, t2] = await group('c', 't1', 't2');
    await t1.stop();
    await offered(t2);
    expect(await c.hasVote(t2, 9, 1000, 1)).toBe(false);
    await t1.start();
    await eventually('both begin', async () => Boolean(t1.first && t2.first));
    // The state of this handover is empty, unlike that of the log.
    expect([t1.first.keys, t2.first.keys]).toEqual([[], []]);
  });

  test('is dropped when the others have elected a server of Consul', async () => {
    const [c, t1, t2] = await group('c', 't1', 't2');
    await t1.stop();
    await offered(t2);
    expect(await c.append(t2, 3, [write(3, 3, 'b')], 3)).toBe(true);
    expect(t2.store.handover).toBeUndefined();
  });
});

test("gives the last entries of a failed leader to Consul's other server, which can then be elected", async () => {
  const [c1, c2, t] = await group('c1', 'c2', 't');
  await c1.append(t, 1, [write(3, 1, 'b')], 2);
  await c1.stop();
  c2.lastIndex = 2;
  await eventually('the request to lead', async () => {
    await c2.ask(t, REQUEST.preVote, { Term: 2, LastLogIndex: 2, LastLogTerm: 1 });
    return c2.received.some(({ type }) => type === REQUEST.timeoutNow);
  });
  expect([c2.lastIndex, t.first]).toEqual([3, undefined]);
});

describe("the comparison with Consul's snapshot", () => {
  const key = (Key, index) => [2, { Key, Value: 'x', CreateIndex: index, ModifyIndex: index }];
  const SERVER_TOKEN = { Entry: { Key: 'server-management-token', Value: 'of the servers' } };
  /** Entries 3 to 50. The last one writes the key `b`, if Consul has accepted it. */
  const ENTRIES = [
    { Index: 3, Term: 1, Type: 0, Data: packed(new MsgpackWriter().byte(31), SERVER_TOKEN).finish() },
    ...Array.from({ length: 46 }, (_, at) => write(4 + at, 1, 'a')),
    write(50, 1, 'b', 'cas'),
  ];
  const whileLeading = (c, followers, what, condition) =>
    eventually(what, async () => {
      for (const follower of followers) await c.append(follower, 1, ENTRIES, 50);
      return condition();
    });

  test('must succeed before a follower is ready, and leaves an equal state alone', async () => {
    const [c, , t] = await group('c1', 'c2', 't');
    await whileLeading(c, [t], 'the failure', () => t.follower.reason().includes('Permission denied'));
    expect(t.follower.leaderAddress).toBeUndefined();
    const { tables } = t.machine.view;
    c.records = [key('a', 2), key('b', 50)];
    await whileLeading(c, [t], 'the readiness', () => t.follower.leaderAddress === c.address);
    expect([c.token, t.machine.view.tables === tables]).toEqual(['of the servers', true]);
  });

  test('repairs a difference, also for a restart and for a cutover without Consul', async () => {
    const [c, ...followers] = await group('c', 't1', 't2');
    c.records = [key('a', 2), key('c', 50)];
    await whileLeading(c, followers, 'the repair', () => followers.every(({ store }) => store.base.index === 50));
    const [t1, t2] = followers;
    expect(keysOf(t1.machine)).toEqual(['a', 'c']);
    expect(t1.logger.records.find(({ message }) => message.includes('repaired')).fields.records).toBe('key b, key c');
    await Promise.all([c.leave(), t1.stop()]);
    await t1.start();
    await eventually('both begin', async () => Boolean(t1.first && t2.first));
    expect([t1.first.keys, t1.store.handover.unverified]).toEqual([['a', 'c'], []]);
  });

  test('is repeated with the deposed leader, before the handover', async () => {
    const [c, t1, t2] = await group('c', 't1', 't2');
    c.sendSnapshot = (socket) => {
      const isDeposed = c.received.some(({ type }) => type === REQUEST.append);
      const Error = 'leadership transfer in progress';
      if (isDeposed) return Consul.prototype.sendSnapshot.call(c, socket);
      socket.end(packed(new MsgpackWriter(), { Error }).finish());
    };
    c.records = [key('a', 2)];
    await whileLeading(c, [t1, t2], 'the transfer', () => c.ask(t1, REQUEST.timeoutNow, {}));
    await eventually('both begin', async () => Boolean(t1.first && t2.first));
    expect(t2.first.keys).toEqual(['a']);
  });

  test('names the writes that it has missed when Consul fails', async () => {
    const [c, t1, t2] = await group('c', 't1', 't2');
    await c.append(t1, 1, ENTRIES, 50);
    await c.leave();
    const warning = await eventually('the warning', async () =>
      t2.logger.records.find(({ message }) => message.includes('not compared')),
    );
    expect(warning.fields).toEqual({ writes: 'keys: 1' });
  });
});
