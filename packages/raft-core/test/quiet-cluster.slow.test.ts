/** Complete nodes in virtual time: which messages they save. */
import { seededRandom, silentLogger } from '@tribune/platform';
import { SimClock } from '@tribune/testkit';
import type { Message } from '../src/core/message';
import type { RaftNodeOptions } from '../src/node/options';
import { RaftNode } from '../src/node/raft-node';
import { JournalMachine } from '../src/testing/journal-machine';
import { MemoryLogStore, MemorySnapshotStore } from '../src/testing/memory-stores';
import type { PeerReceiver } from '../src/transport/peer-transport';

async function cluster({
  delayMs = 1,
  ids = ['a', 'b', 'c'],
  ofLast = {} as Partial<RaftNodeOptions>,
  patience = () => 1,
} = {}) {
  const clock = new SimClock();
  const receivers = new Map<string, PeerReceiver>();
  const silent = new Set<string>();
  let sent: Message[] = [];
  const nodes = ids.map((id, i) => {
    const transport = {
      ...{ start: async () => undefined, stop: async () => undefined },
      ...{ setPeers: () => undefined, sendSnapshot: async () => undefined },
      attach: (receiver: PeerReceiver) => void receivers.set(id, receiver),
      send(message: Message) {
        sent.push(message);
        if (silent.has(message.from) || silent.has(message.to)) return;
        clock.setTimer(delayMs, () => receivers.get(message.to)!.message(message));
      },
    };
    return new RaftNode(
      { id, address: id, freeBytesMin: 0, ...(id === 'c' && ofLast) },
      {
        ...{ logStore: new MemoryLogStore(), snapshotStore: new MemorySnapshotStore() },
        ...{ transport, clock, stateMachine: new JournalMachine(), random: seededRandom(i), logger: silentLogger },
        nextTurn: queueMicrotask,
        patience,
      },
    );
  });
  /** Returns the messages of that time. */
  const pass = async (ms: number, each = (): unknown => undefined): Promise<Message[]> => {
    sent = [];
    for (let i = 0; i < ms; i++) {
      each();
      clock.advance(1);
      for (let turn = 0; turn < 20; turn++) await Promise.resolve();
    }
    return sent;
  };
  for (const node of nodes) await node.start();
  for (const node of nodes) await node.bootstrap(ids.map((id) => ({ id, address: id })));
  await pass(3_000);
  const leaders = () => nodes.filter((node) => node.status().role === 'leader' && !silent.has(node.status().id));
  const leader = leaders()[0]!;
  const follower = ids.find((id) => id !== leader.status().id)!;
  const count = (messages: Message[], type: Message['type']) =>
    messages.filter((one) => one.type === type && [one.to, one.from].includes(follower)).length;
  /** Milliseconds until another server leads. */
  const failOver = async (): Promise<number> => {
    silent.add(leader.status().id);
    let ms = 0;
    for (; leaders().length === 0; ms += 10) await pass(10);
    return ms;
  };
  return { nodes, leader, follower, receivers, silent, pass, count, failOver };
}

describe('servers without work (R25)', () => {
  it('send a heartbeat every 400 ms, keep their leader, and count as healthy', async () => {
    const { leader, pass, count } = await cluster();
    const { term } = leader.status();
    const contacts: number[] = [];
    const sent = await pass(8_000, () => contacts.push(...leader.status().peers.map((peer) => peer.lastContactMs!)));
    expect(count(sent, 'heartbeat')).toBe(20);
    expect(sent.filter(({ type }) => type === 'voteRequest')).toEqual([]);
    expect(leader.status()).toMatchObject({ role: 'leader', term });
    expect(Math.max(...contacts)).toBeLessThanOrEqual(100);
  });

  it('write and read without delay', async () => {
    const { leader, pass } = await cluster();
    const outcomes: string[] = [];
    for (const asked of [leader.propose(Buffer.from('x')), leader.readIndex()])
      void Promise.resolve(asked).then(({ kind }) => outcomes.push(kind));
    await pass(3);
    expect(outcomes.sort()).toEqual(['applied', 'confirmed']);
  });

  it('do not delay the end of a request that was lost', async () => {
    const { nodes, follower, silent, pass } = await cluster();
    let outcome: unknown;
    silent.add(follower);
    void Promise.resolve(nodes.find((node) => node.status().id === follower)!.readIndexOfLeader()).then(
      (one) => (outcome = one),
    );
    await pass(1);
    silent.clear();
    await pass(300 + 400 + 100);
    expect(outcome).toMatchObject({ kind: 'notLeader' });
  });

  it('send a lost append again at the usual time', async () => {
    const { nodes, leader, silent, pass, count } = await cluster();
    while (count(await pass(1), 'heartbeat') === 0);
    await pass(5);
    for (const node of nodes) if (node !== leader) silent.add(node.status().id);
    let outcome;
    void leader.propose(Buffer.from('x')).then((result) => (outcome = result));
    await pass(5);
    silent.clear();
    await pass(220);
    expect(outcome).toMatchObject({ kind: 'applied' });
  });

  it('do not quiesce while there are writes', async () => {
    const { leader, pass, count } = await cluster();
    let ms = 0;
    const write = () => ms++ % 50 === 0 && leader.propose(Buffer.from('x'));
    await pass(500, write);
    expect(count(await pass(2_000, write), 'heartbeat')).toBe(20);
  });

  it.each<[string, Partial<RaftNodeOptions>]>([
    ['cannot quiesce', { restTicks: 0 }],
    ['uses read leases', { readLeases: true }],
  ])('do not quiesce with a server that %s', async (_, ofLast) => {
    const { pass, count } = await cluster({ ofLast });
    expect(count(await pass(2_000), 'heartbeat')).toBe(20);
  });

  it('do not quiesce while a server is silent', async () => {
    const { follower, silent, pass, count } = await cluster();
    silent.add(follower);
    await pass(1_000);
    const heartbeats = (await pass(2_000)).filter(({ type }) => type === 'heartbeat');
    expect(count(heartbeats, 'heartbeat')).toBe(20);
  });

  it('replace a leader that hangs, later by the quiescence at most', async () => {
    expect(await (await cluster()).failOver()).toBeLessThanOrEqual(300 + 800 + 20);
  });

  it.each([0, 100, 200, 300])('replace a leader whose connections close at once, %i ms later', async (ms) => {
    const { leader, receivers, pass, failOver } = await cluster();
    await pass(ms);
    const { id } = leader.status();
    for (const [other, receiver] of receivers) if (other !== id) receiver.peerClosed(id);
    expect(await failOver()).toBeLessThanOrEqual(150);
  });
});

describe('appends (R18)', () => {
  const written = async (delayMs: number, bytes: number) => {
    const { leader, follower, pass } = await cluster({ delayMs });
    void leader.propose(Buffer.from('x'));
    await pass(100);
    const sent = await pass(200, () => leader.propose(Buffer.alloc(bytes)));
    return sent.filter((one) => one.type === 'append' && one.to === follower && one.entries.length > 0).length;
  };

  it('go to a near follower one at a time', async () => expect(await written(2, 10)).toBeLessThanOrEqual(51));
  it('do not wait for a far one', async () => expect(await written(3, 10)).toBe(200));
  it('do not wait when they are large', async () => expect(await written(2, 140_000)).toBe(200));

  it('that only tell the commit index get no answer', async () => {
    const { nodes, leader, pass, count } = await cluster();
    void leader.propose(Buffer.from('x'));
    const sent = await pass(10);
    expect([count(sent, 'append'), count(sent, 'appendAccepted')]).toEqual([2, 1]);
    expect(new Set(nodes.map((node) => node.status().appliedIndex)).size).toBe(1);
  });
});

/** Keeps so many requests under way. Returns the milliseconds that each has taken. */
function clients(count: number, ask: () => unknown, pauseMs = (_client: number) => 0) {
  const tookMs: number[] = [];
  const dueMs = Array.from({ length: count }, (_, i) => i);
  let nowMs = 0;
  const each = () => {
    const startedMs = nowMs++;
    for (const [i, due] of dueMs.entries()) {
      if (due > startedMs) continue;
      dueMs[i] = Infinity;
      void Promise.resolve(ask()).then(() => {
        tookMs.push(nowMs - startedMs);
        dueMs[i] = nowMs + pauseMs(i);
      });
    }
  };
  return { tookMs, each };
}

describe('rounds of reads (R27)', () => {
  const five = ['a', 'b', 'c', 'd', 'e'];
  const heartbeats = (sent: Message[]) => sent.filter(({ type }) => type === 'heartbeat');

  it('go to all followers while they are rare', async () => {
    const { leader, pass } = await cluster({ ids: five });
    void leader.readIndex();
    expect(heartbeats(await pass(1))).toHaveLength(4);
  });

  it('go to a quorum while they are frequent', async () => {
    const { leader, pass } = await cluster({ ids: five });
    const { tookMs, each } = clients(1, () => leader.readIndex());
    await pass(600, each);
    tookMs.length = 0;
    expect(heartbeats(await pass(1_000, each)).length / tookMs.length).toBeLessThan(2.3);
  });

  it.each([0, 30, 60, 90])('go to the others within 30 ms when a follower falls silent after %i ms', async (ms) => {
    const { leader, silent, pass } = await cluster({ ids: five });
    const { tookMs, each } = clients(1, () => leader.readIndex());
    silent.add(heartbeats(await pass(610 + ms, each)).at(-1)!.to);
    await pass(500, each);
    expect(Math.max(...tookMs)).toBeLessThanOrEqual(30 + 3);
    expect(tookMs.filter((one) => one > 3).length).toBeLessThanOrEqual(1);
  });

  it('are not needed for a follower of three', async () => {
    const { nodes, leader, pass } = await cluster();
    const asked = nodes.find((node) => node !== leader)!.readIndexOfLeader();
    const sent = await pass(3);
    expect(await asked).toEqual({ kind: 'confirmed', index: leader.status().commitIndex });
    expect(sent.map(({ type }) => type)).toEqual(['readRequest', 'readAnswer']);
  });

  it('do not make the leader probe a follower that is busy with appends', async () => {
    const { leader, pass } = await cluster({ delayMs: 3 });
    const sent = await pass(1_000, () => [leader.readIndex(), leader.propose(Buffer.from('x'))]);
    const probes = sent.filter((one) => one.type === 'append' && one.entries.length === 0 && !one.isNotice);
    expect(probes.length).toBeLessThanOrEqual(2 * 10);
  });
});

describe('writers that wait for their answers (R28)', () => {
  const written = async (count: number, delayMs: number) => {
    const { leader, follower, pass } = await cluster({ delayMs });
    const { tookMs, each } = clients(
      count,
      () => leader.propose(Buffer.from('x')),
      (client) => client % 2,
    );
    await pass(200, each);
    tookMs.length = 0;
    const sent = await pass(1_000, each);
    const appends = sent.filter((one) => one.type === 'append' && one.to === follower && one.entries.length > 0);
    return { perAppend: tookMs.length / appends.length, slowestMs: Math.max(...tookMs) };
  };

  it('share one append', async () => {
    const { perAppend, slowestMs } = await written(6, 2);
    expect(perAppend).toBeCloseTo(6, 0);
    expect(slowestMs).toBeLessThanOrEqual(6);
  });

  it('do not wait when there is one', async () => expect((await written(1, 2)).slowestMs).toBeLessThanOrEqual(5));
  it('do not wait when followers are far', async () => expect((await written(6, 4)).slowestMs).toBeLessThanOrEqual(9));
});

it('a message that breaks an invariant stops the server (R23)', async () => {
  const { leader, follower, receivers, pass } = await cluster();
  const { id, term } = leader.status();
  const events: string[] = [];
  leader.on(({ kind }) => events.push(kind));
  receivers.get(id)!.message({ type: 'heartbeat', from: follower, to: id, term, commitIndex: 0, readToken: 0 });
  expect(events).toEqual(['failed']);
  expect(leader.status().failure?.message).toBe('broken invariant: at most one leader per term');
  expect((await pass(1_000)).filter(({ from }) => from === id)).toEqual([]);
});

describe('servers with a large state (R29)', () => {
  it('keep a leader that is silent for three seconds, also if the state has grown during its term', async () => {
    let factor = 1;
    const { nodes, leader, silent, pass } = await cluster({ patience: () => factor });
    factor = 10;
    await pass(1_000);
    const { id, term } = leader.status();
    silent.add(id);
    await pass(3_000);
    silent.clear();
    await pass(1_000);
    expect(nodes.map((node) => node.status())).toMatchObject(nodes.map(() => ({ leaderId: id, term })));
  });

  it('replace a leader that stays silent', async () => {
    const { failOver } = await cluster({ patience: () => 10 });
    expect(await failOver()).toBeLessThan(6_000);
  });

  it('replace a leader whose connections have closed as quickly as others do', async () => {
    const { leader, receivers, failOver } = await cluster({ patience: () => 10 });
    const { id } = leader.status();
    for (const [other, receiver] of receivers) if (other !== id) receiver.peerClosed(id);
    expect(await failOver()).toBeLessThan(400);
  });
});
