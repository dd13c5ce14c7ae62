import { UNLIMITED } from '@tribune/acl';
import { CLUSTER_ID, type KvEntry } from '@tribune/model';
import type { WatchChange } from '@tribune/protocol';
import { seededRandom } from '@tribune/platform';
import type { Command } from '@tribune/state-store';
import { LocalState, SimClock } from '@tribune/testkit';
import { keyProjection } from './projections/keys';
import { watchSubject } from './watch-subject';
import { watchDefaults, Watches, type WatchLimits } from './watches';

class World {
  readonly clock = new SimClock();
  readonly state = new LocalState(this.clock);
  readonly watches: Watches;

  constructor(limits: Partial<WatchLimits> = {}) {
    this.watches = new Watches(
      { view: this.state.view, clock: this.clock, random: seededRandom(1) },
      { ...watchDefaults, ...limits },
    );
  }

  set(key: string): number {
    const operation = { verb: 'set', key, value: Buffer.from(key), flags: 0n } as const;
    this.state.apply({ type: 'kv', operation } satisfies Command);
    return this.state.machine.revision;
  }

  async watch(
    prefix: string,
    from = 0,
    signal = new AbortController().signal,
  ): Promise<AsyncIterator<WatchChange<KvEntry, string>>> {
    const watched = await this.watches.rows(`kv/${prefix}`, UNLIMITED, (rules) => keyProjection(prefix, rules));
    const events = watchSubject(watched.subject, from, signal);
    return (async function* () {
      try {
        yield* events;
      } finally {
        watched.release();
      }
    })();
  }
}

describe('watches', () => {
  it('are refused above their number, and above that of different subjects', async () => {
    const world = new World({ watchesMax: 2, subjectsMax: 1 });
    const leave = world.watches.admit({ accessor: '' });
    world.watches.admit({ accessor: '' });
    expect(() => world.watches.admit({ accessor: '' })).toThrow('too many watches');
    leave();
    world.watches.admit({ accessor: '' });
    await world.watch('a');
    await world.watch('a');
    await expect(world.watch('b')).rejects.toMatchObject({ code: 'RESOURCE_EXHAUSTED' });
  });

  it('are refused when the names of their subjects are too long together', async () => {
    const world = new World();
    await world.watch('a'.repeat(1_500_000));
    await expect(world.watch('b'.repeat(1_500_000))).rejects.toMatchObject({ code: 'RESOURCE_EXHAUSTED' });
    await world.watch('b');
  });

  it('resume where nobody has watched before', async () => {
    const world = new World();
    const revision = world.set('a1');
    for (const key of ['a2', 'b', 'a3']) world.set(key);
    const back = await world.watch('a', revision);
    const event = (): Promise<unknown> => back.next().then(({ value }) => value);
    expect(await event()).toMatchObject({ kind: 'delta', revision: revision + 1, upserts: [{ key: 'a2' }] });
    expect(await event()).toMatchObject({ kind: 'delta', revision: revision + 3, upserts: [{ key: 'a3' }] });
  });

  it('give every change to those who resume, however many, but the newest state to a slow reader', async () => {
    const world = new World({ deltasMax: 4 });
    const revision = world.set('a0');
    const slow = await world.watch('a', revision);
    await slow.next();
    const waiting = slow.next();
    world.set('a1');
    await waiting;
    for (let i = 2; i < 700; i++) world.set(`a${i}`);
    expect((await slow.next()).value).toMatchObject({ kind: 'snapshot' });
    const back = await world.watch('a', revision);
    const seen: string[] = [];
    while (seen.length < 699) {
      const { value } = await back.next();
      expect(value.kind).toBe('delta');
      seen.push(...value.upserts.map((entry: KvEntry) => entry.key));
    }
    expect(seen).toEqual(Array.from({ length: 699 }, (_, i) => `a${i + 1}`));
  });

  it('keep the changes of a subject that nobody watches for the idle time', async () => {
    const world = new World({ idleMs: 1_000, recent: { ...watchDefaults.recent, idleRevisionsMax: 1 } });
    const revision = world.set('a1');
    const watch = await world.watch('a');
    await watch.next();
    await watch.return!();
    world.set('a2');
    await new Promise(setImmediate);
    for (let i = 0; i < 5; i++) world.set('b');
    world.clock.advance(900);
    const back = await world.watch('a', revision);
    expect((await back.next()).value).toMatchObject({ kind: 'delta', upserts: [{ key: 'a2' }] });
    await back.return!();
    world.clock.advance(1_100);
    expect(world.watches.counts.subjects).toBe(0);
  });

  it('wait a moment for a revision that this server has not reached', async () => {
    const world = new World({ catchUpMs: 5_000 });
    const revision = world.set('a1');
    const { signal } = new AbortController();
    const reached = world.watches.catchUp(revision + 1, signal);
    world.set('b');
    await reached;
    const tooFar = world.watches.catchUp(revision + 1_000, signal);
    world.clock.advance(5_001);
    await tooFar;
    expect((await (await world.watch('a', revision + 1_000)).next()).value).toMatchObject({ kind: 'snapshot' });
  });

  it('have the history of the cluster, which is the same on all of its servers', () => {
    const [one, other] = [new World(), new World()];
    expect(one.watches.history).toMatch(/^[0-9a-f-]{36}$/);
    for (const { state } of [one, other]) state.apply({ type: 'entry-set', ...CLUSTER_ID, value: '"id"' });
    expect([one.watches.history, other.watches.history]).toEqual(['id.0', 'id.0']);
  });

  it('end when their watcher leaves, and are not waited for', async () => {
    const world = new World();
    const aborter = new AbortController();
    const watch = await world.watch('a', 0, aborter.signal);
    await watch.next();
    const next = watch.next();
    aborter.abort();
    expect(await next).toEqual({ value: undefined, done: true });
  });
});
