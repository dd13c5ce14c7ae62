import { Metrics, seededRandom, silentLogger } from '@tribune/platform';
import type { FeedEvent, FeedRequest, FeedStream, Topic } from '@tribune/protocol';
import type { Command, TableName } from '@tribune/state-store';
import { LocalState, SimClock } from '@tribune/testkit';
import { createReplica } from './create-replica';
import type { FeedView, ReplicaOptions } from './feed-view';

/** The feed of a {@link LocalState}, with a connection that a test can interrupt and observe. */
class Wire {
  readonly requests: FeedRequest[] = [];
  reachable = true;
  private current: { breakIt(): void } | undefined;

  constructor(private readonly state: LocalState) {}

  feed(signal: AbortSignal): FeedStream {
    if (!this.reachable) throw new Error('connection refused');
    const inner = this.state.feed(signal);
    let broken = false;
    this.current = {
      breakIt: () => {
        broken = true;
        inner.close();
      },
    };
    const requests = this.requests;
    return {
      send: (request) => {
        requests.push(request);
        inner.send(request);
      },
      close: () => inner.close(),
      async *[Symbol.asyncIterator](): AsyncIterator<FeedEvent> {
        yield* inner;
        if (broken) throw new Error('connection closed');
      },
    };
  }

  breakIt(): void {
    this.current?.breakIt();
  }
}

class World {
  readonly clock = new SimClock();
  readonly state = new LocalState(this.clock);
  readonly wire = new Wire(this.state);
  readonly view: FeedView;

  agents = 0;

  constructor(options: ReplicaOptions) {
    const metrics = new Metrics();
    this.view = createReplica(options, {
      state: this.wire,
      clock: this.clock,
      random: seededRandom(1),
      logger: silentLogger,
      metrics,
      agentCount: () => this.agents,
    });
  }

  set(key: string, value: string): void {
    const operation = { verb: 'set', key, value: Buffer.from(value), flags: 0n } as const;
    this.state.apply({ type: 'kv', operation } satisfies Command);
  }

  value(key: string): string | undefined {
    const entry = this.view.tables.kv.get(key);
    return entry && Buffer.from(entry.value).toString();
  }

  settle(ms = 0): Promise<void> {
    return this.clock.elapse(ms);
  }
}

const prefix = (text: string): Topic => ({ kind: 'kvPrefix', prefix: text });

describe('a full view', () => {
  let world: World;
  beforeEach(async () => {
    world = new World({ topics: 'all' });
    world.set('a', '1');
    await world.view.start();
    await world.settle();
  });
  afterEach(() => world.view.stop());

  it('has all rows of the servers and follows their changes', async () => {
    expect(world.value('a')).toBe('1');
    world.set('a', '2');
    await world.view.atLeast(world.state.machine.revision);
    expect(world.value('a')).toBe('2');
    expect(world.view.readiness()).toEqual({ ready: true });
  });

  it('compares only tables with listeners when the state is replaced', async () => {
    const other = new World({ topics: 'all' });
    other.set('a', '1');
    const sessions: string[] = [];
    const kv: string[] = [];
    const listen = (heard: string[], tables: readonly TableName[]): (() => void) =>
      other.view.follow((_revision, deltas) => heard.push(...deltas.map(({ table }) => table)), tables);
    const unfollow = listen(sessions, ['sessions']);
    await other.view.start();
    await other.settle();
    expect(other.value('a')).toBe('1');
    expect(sessions).toEqual([]);
    unfollow();
    listen(kv, ['kv']);
    other.set('b', '2');
    await other.view.atLeast(other.state.machine.revision);
    expect(kv).toContain('kv');
    await other.view.stop();
  });

  it('needs no topics', () => {
    expect(world.view.require([prefix('a')])).toBeUndefined();
  });

  it('delays reads until its first snapshot has arrived', async () => {
    const other = new World({ topics: 'all' });
    other.set('a', '1');
    other.wire.reachable = false;
    await other.view.start();
    const read = Promise.resolve(other.view.withTopics([prefix('a')], () => other.value('a')));
    await other.settle(2_000);
    other.wire.reachable = true;
    await other.settle(2_000);
    expect(await read).toBe('1');
    await other.view.stop();
  });

  it('keeps its rows while no server can be reached, and reports it', async () => {
    world.wire.reachable = false;
    world.wire.breakIt();
    await world.settle(3_000);
    expect(world.value('a')).toBe('1');
    expect(world.view.readiness()).toMatchObject({ ready: false, reason: expect.stringContaining('stale') });
    expect(world.view.disconnectedMs).toBe(3_000);
  });

  it('continues from its revision after a reconnect', async () => {
    world.wire.reachable = false;
    world.wire.breakIt();
    await world.settle(500);
    const { revision } = world.view;
    world.set('b', '2');
    world.wire.reachable = true;
    await world.settle(2_000);
    expect(world.wire.requests.at(-1)).toMatchObject({ kind: 'subscribe', fromRevision: revision });
    expect([world.value('a'), world.value('b')]).toEqual(['1', '2']);
  });

  it('wakes only requests that wait for a changed row', async () => {
    const woken: string[] = [];
    world.view.park(['kv/a'], () => woken.push('a'));
    world.view.park(['kv/b'], () => woken.push('b'));
    world.set('b', '1');
    await world.settle();
    expect(woken).toEqual(['b']);
  });
});

describe('a partial view', () => {
  let world: World;
  const open = async (options: Partial<ReplicaOptions> = {}): Promise<void> => {
    world = new World({ topics: 'on-demand', ...options });
    world.set('a/1', '1');
    world.set('b/1', '1');
    await world.view.start();
    await world.settle();
  };
  afterEach(() => world.view.stop());

  const unsubscribed = (): number => world.wire.requests.filter(({ kind }) => kind === 'unsubscribe').length;

  it('is ready without topics, and has a topic after it was requested', async () => {
    await open();
    expect(world.view.readiness()).toEqual({ ready: true });
    expect(world.value('a/1')).toBeUndefined();
    const required = world.view.require([prefix('a/')]);
    await world.settle();
    await required;
    expect([world.value('a/1'), world.value('b/1')]).toEqual(['1', undefined]);
    expect(world.view.require([prefix('a/')])).toBeUndefined();
  });

  it('requests a revision that a reader needs', async () => {
    await open();
    void world.view.require([prefix('a/')]);
    await world.settle();
    world.set('b/2', 'x');
    const reached = world.view.atLeast(world.state.machine.revision + 1);
    await world.settle();
    expect(world.wire.requests.at(-1)).toEqual({ kind: 'await', revision: world.state.machine.revision + 1 });
    world.set('a/2', 'y');
    await world.settle();
    await reached;
    expect(world.value('a/2')).toBe('y');
  });

  it('drops a topic that was not used for a minute', async () => {
    await open();
    void world.view.require([prefix('a/')]);
    await world.settle(59_000);
    expect(unsubscribed()).toBe(0);
    await world.settle(20_000);
    expect(unsubscribed()).toBe(1);
    expect(world.value('a/1')).toBeUndefined();
  });

  it('keeps a topic while a request waits for it', async () => {
    await open();
    void world.view.require([prefix('a/')]);
    await world.settle();
    const cancel = world.view.park(['kv-prefix/a/'], () => undefined);
    await world.settle(300_000);
    expect(world.value('a/1')).toBe('1');
    cancel();
    await world.settle(80_000);
    expect(world.value('a/1')).toBeUndefined();
  });

  it('drops the least recently used topic above the limit', async () => {
    await open({ topicsMax: 2 });
    for (const name of ['a/', 'b/', 'a/', 'c/']) {
      void world.view.require([prefix(name)]);
      await world.settle(10);
    }
    expect([world.value('a/1'), world.value('b/1')]).toEqual(['1', undefined]);
  });

  it('exceeds the limit while all topics are in use', async () => {
    await open({ topicsMax: 1 });
    void world.view.require([prefix('a/')]);
    await world.settle();
    world.view.park(['kv/a/1'], () => undefined);
    void world.view.require([prefix('b/')]);
    await world.settle();
    expect([world.value('a/1'), world.value('b/1')]).toEqual(['1', '1']);
  });

  it('keeps the requested rows until they were read, also when others are requested meanwhile', async () => {
    await open({ topicsMax: 1 });
    let goOn = (): void => undefined;
    const fence = new Promise<void>((resolve) => (goOn = resolve));
    const read = world.view.withTopics([prefix('a/')], async () => {
      await fence;
      return world.value('a/1');
    });
    await world.settle();
    const others = Array.from({ length: 5 }, (_, i) => world.view.withTopics([prefix(`other/${i}`)], () => undefined));
    await world.settle(300_000);
    await Promise.all(others);
    goOn();
    expect(await read).toBe('1');
    void world.view.require([prefix('b/')]);
    await world.settle();
    expect(world.value('a/1')).toBeUndefined();
  });

  it('reports an error when no server answers in time', async () => {
    await open();
    world.wire.reachable = false;
    world.wire.breakIt();
    await world.settle();
    const required = expect(world.view.require([prefix('a/')])).rejects.toMatchObject({ code: 'REPLICA_UNREACHABLE' });
    await world.settle(10_000);
    await required;
  });

  it('lets other agents of a large datacenter reconnect first, until a request needs the feed', async () => {
    await open();
    world.agents = 100_000;
    world.wire.breakIt();
    await world.settle(200);
    expect(world.view.disconnectedMs).toBe(200);
    void world.view.require([prefix('a/')]);
    await world.settle();
    expect(world.view.disconnectedMs).toBe(0);
  });

  it('passes no fence between the loss of its feed and the confirmation of its rows', async () => {
    await open();
    await world.view.require([prefix('a/')]);
    world.agents = 100_000;
    world.wire.breakIt();
    await world.settle();
    let hasPassed = false;
    void world.view.atLeast(1)?.then(() => (hasPassed = true));
    await world.settle();
    expect([hasPassed, world.value('a/1')]).toEqual([false, '1']);
    await world.settle(100);
    expect([hasPassed, world.view.atLeast(1)]).toEqual([true, undefined]);
  });

  it('subscribes to all its topics again after a reconnect', async () => {
    await open();
    void world.view.require([prefix('a/')]);
    await world.settle();
    world.wire.breakIt();
    world.set('a/1', '2');
    await world.settle(2_000);
    expect(world.value('a/1')).toBe('2');
  });

  it('receives no events of a dropped topic', async () => {
    await open();
    void world.view.require([prefix('a/')]);
    await world.settle();
    await world.settle(80_000);
    world.set('a/1', '9');
    await world.settle();
    expect(world.value('a/1')).toBeUndefined();
  });
});
