import { seededRandom, silentLogger, type Clock } from '@tribune/platform';
import { eventually, RecordingLogger } from '@tribune/testkit';
import { MemoryCatalog } from '../testing/memory-catalog';
import { registration } from '../testing/registrations';
import type { CatalogMirror, Lookup } from './catalog-reader';
import { FullMirror } from './full-mirror';
import { OnDemandMirror } from './on-demand-mirror';

const IDLE_MS = 60_000;

/** A clock that stands still until the test moves it. */
class ManualClock implements Clock {
  private readonly timers = new Set<{ readonly dueMs: number; readonly callback: () => void }>();
  private nowMs = 0;
  monotonicMs = (): number => this.nowMs;
  wallMs = (): number => this.nowMs;

  setTimer(delayMs: number, callback: () => void): { cancel(): void } {
    const timer = { dueMs: this.nowMs + delayMs, callback };
    this.timers.add(timer);
    return { cancel: () => void this.timers.delete(timer) };
  }

  advance(ms: number): void {
    this.nowMs += ms;
    for (const timer of [...this.timers]) {
      if (timer.dueMs <= this.nowMs && this.timers.delete(timer)) timer.callback();
    }
  }
}

type Known<T> = Extract<Lookup<T>, { kind: 'known' }>;

async function known<T>(lookup: () => Lookup<T>): Promise<Known<T>> {
  for (;;) {
    const found = lookup();
    if (found.kind === 'known') return found;
    if (found.kind === 'unreachable') throw new Error('unreachable');
    await found.until;
  }
}

const makers = { full: FullMirror, 'on-demand': OnDemandMirror } as const;

describe.each(Object.entries(makers))('the %s mirror of the catalog', (_name, Mirror) => {
  let clock: ManualClock;
  let catalog: MemoryCatalog;
  let mirror: CatalogMirror;
  let changes: string[];

  beforeEach(async () => {
    clock = new ManualClock();
    catalog = new MemoryCatalog();
    changes = [];
    for (const service of ['web', 'Web', 'api']) await catalog.register(registration(service, { id: service }));
    const collaborators = { catalog, clock, random: seededRandom(1), logger: silentLogger };
    mirror = new Mirror({ watchesMax: 10, watchIdleMs: IDLE_MS }, collaborators, (name) => changes.push(name));
    await mirror.start();
  });
  afterEach(() => mirror.stop());

  it('takes names in any letter case, and services that differ only in it together, by one watch', async () => {
    const { value: instances } = await known(() => mirror.instances('WEB'));
    expect(instances?.map(({ service }) => service.service).sort()).toEqual(['Web', 'web']);
    expect((await known(() => mirror.node('N1'))).value?.address).toBe('10.0.0.1');
    expect(catalog.opened.filter((name) => name.startsWith('service/'))).toEqual(['service/web']);
  });

  it('has data from its first snapshot on, but not while it only waits for one', async () => {
    await known(() => mirror.instances('web'));
    catalog.cut();
    const collaborators = { catalog, clock, random: seededRandom(1), logger: silentLogger };
    const late = new Mirror({ watchesMax: 10, watchIdleMs: IDLE_MS }, collaborators, () => undefined);
    await late.start();
    late.connectInstances('web');
    await new Promise(setImmediate);
    expect([mirror.hasData, late.hasData]).toEqual([true, false]);
    await late.stop();
  });

  it('knows the names above those of nodes', async () => {
    await catalog.register(registration('db', { node: 'db.rack1.EU' }));
    await eventually('the node', async () => (await known(() => mirror.node('db.rack1.eu'))).value);
    clock.advance(10_000);
    const isAbove = async (name: string) => (await known(() => mirror.isAboveNode(name))).value;
    expect([await isAbove('eu'), await isAbove('Rack1.eu'), await isAbove('rack1')]).toEqual([true, true, false]);
    await catalog.deregister({ node: 'db.rack1.EU' });
    clock.advance(10_000);
    await eventually('no such name', async () => !(await isAbove('eu')));
  });

  it('finds nodes by address, and reports unknown names', async () => {
    expect((await known(() => mirror.nodeWithAddress(Uint8Array.of(10, 0, 0, 1)))).value?.node).toBe('n1');
    expect((await known(() => mirror.nodeWithAddress(Uint8Array.of(10, 0, 0, 2)))).value).toBeUndefined();
    expect((await known(() => mirror.instances('none'))).value).toBeUndefined();
    expect((await known(() => mirror.connectInstances('web'))).value).toEqual([]);
    expect((await known(() => mirror.node('none'))).value).toBeUndefined();
  });

  it('closes the watch of a service that was not used for a whole interval', async () => {
    await known(() => mirror.instances('api'));
    clock.advance(IDLE_MS);
    expect(mirror.watchCount).toBe(1);
    clock.advance(IDLE_MS);
    expect(mirror.watchCount).toBe(0);
    expect(changes.at(-1)).toBe('service/api');
    expect((await known(() => mirror.instances('api'))).value).toHaveLength(1);
  });

  it('closes the watch of a service 5 s after its last instance is gone', async () => {
    await known(() => mirror.instances('api'));
    const watches = mirror.watchCount;
    changes.length = 0;
    await catalog.deregister({ node: 'n1', serviceId: 'api' });
    await eventually('the change', async () => changes.includes('service/api'));
    clock.advance(5_000);
    expect(mirror.watchCount).toBe(watches - 1);
  });

  it('keeps watches that are used, also by cached answers alone', async () => {
    const { sources } = await known(() => mirror.instances('api'));
    for (let i = 0; i < 5; i++) {
      clock.advance(IDLE_MS);
      sources[0]!.touch!.used = true;
    }
    expect(mirror.watchCount).toBe(1);
  });

  it('opens no more watches than its limit', async () => {
    for (let i = 0; i < 30; i++) {
      await catalog.register(registration(`s${i}`));
      while (!(await known(() => mirror.instances(`s${i}`))).value) await new Promise(setImmediate);
    }
    expect(mirror.watchCount).toBe(10);
  });
});

describe('names that are not there', () => {
  // In scope `full` unknown services cost nothing, but a name below `connect` can belong to no service and exist.
  it.each([
    ['full', FullMirror, 'connectInstances'],
    ['on-demand', OnDemandMirror, 'instances'],
  ] as const)('do not displace existing ones in a %s mirror', async (_scope, Mirror, lookup) => {
    const clock = new ManualClock();
    const catalog = new MemoryCatalog();
    await catalog.register(registration('web'));
    const collaborators = { catalog, clock, random: seededRandom(1), logger: silentLogger };
    const mirror = new Mirror({ watchesMax: 100, watchIdleMs: IDLE_MS }, collaborators, () => undefined);
    await mirror.start();
    await known(() => mirror.instances('web'));
    for (let i = 0; i < 1000; i++) await known(() => mirror[lookup](`random-${i}`));
    expect(mirror.watchCount).toBeLessThanOrEqual(65);
    clock.advance(5000);
    expect(mirror.watchCount).toBe(1);
    expect(catalog.opened.filter((name) => name === 'service/web')).toHaveLength(1);
    await mirror.stop();
  });

  const onDemand = async (catalog: MemoryCatalog, watchesMax: number, changes: string[] = []) => {
    const collaborators = { catalog, clock: new ManualClock(), random: seededRandom(1), logger: silentLogger };
    const mirror = new OnDemandMirror({ watchesMax, watchIdleMs: IDLE_MS }, collaborators, (name) =>
      changes.push(name),
    );
    await mirror.start();
    return mirror;
  };

  it.each([10, 8192])(
    'get their answers in a burst, and so do others, with room for %d watches',
    async (watchesMax) => {
      const catalog = new MemoryCatalog();
      const names = Array.from({ length: 600 }, (_, i) => `name-${i}`);
      for (const name of names.slice(300)) await catalog.register(registration(name));
      const mirror = await onDemand(catalog, watchesMax);
      const answers = Promise.all(names.map((name) => known(() => mirror.instances(name))));
      expect(mirror.watchCount).toBe(Math.min(watchesMax, 256));
      expect((await answers).map(({ value }) => value !== undefined)).toEqual(names.map((_, i) => i >= 300));
      await mirror.stop();
    },
  );

  it('share one watch when there are many, which tells of a registration', async () => {
    const catalog = new MemoryCatalog();
    await catalog.register(registration('Web'));
    const changes: string[] = [];
    const mirror = await onDemand(catalog, 8192, changes);
    for (let i = 0; i < 1000; i++) await known(() => mirror.instances(`random-${i}`));
    expect(catalog.opened.length).toBeLessThan(100);
    expect((await known(() => mirror.instances('wEB'))).value).toHaveLength(1);
    const { value, sources } = await known(() => mirror.instances('late'));
    expect(value).toBeUndefined();
    changes.length = 0;
    await catalog.register(registration('late'));
    await eventually('the cached answer is dropped', () => changes.includes(sources[0]!.dependency));
    expect((await known(() => mirror.instances('late'))).value).toHaveLength(1);
    await mirror.stop();
  });

  it('are found as soon as they are registered, while they are watched', async () => {
    const catalog = new MemoryCatalog();
    const collaborators = { catalog, clock: new ManualClock(), random: seededRandom(1), logger: silentLogger };
    const mirror = new OnDemandMirror({ watchesMax: 10, watchIdleMs: IDLE_MS }, collaborators, () => undefined);
    await mirror.start();
    expect((await known(() => mirror.instances('late'))).value).toBeUndefined();
    await catalog.register(registration('late'));
    while (!(await known(() => mirror.instances('late'))).value) await new Promise(setImmediate);
    await mirror.stop();
  });
});

test('a full mirror reports a lost connection only when it had one', async () => {
  const clock = new ManualClock();
  const catalog = new MemoryCatalog();
  const logger = new RecordingLogger();
  const settle = async (): Promise<void> => {
    for (let i = 0; i < 10; i++) await new Promise(setImmediate);
    clock.advance(1000);
    for (let i = 0; i < 10; i++) await new Promise(setImmediate);
  };
  catalog.cut();
  const collaborators = { catalog, clock, random: seededRandom(1), logger };
  const mirror = new FullMirror({ watchesMax: 10, watchIdleMs: IDLE_MS }, collaborators, () => undefined);
  await mirror.start();
  await settle();
  expect(mirror.node('n1').kind).toBe('awaited');
  clock.advance(15_000);
  await settle();
  expect(mirror.node('n1').kind).toBe('unreachable');
  expect(logger.messages('warn')).toEqual([]);
  catalog.restore();
  await settle();
  expect(mirror.loaded).toBe(true);
  catalog.cut();
  await settle();
  expect(logger.messages('warn')).toEqual([]);
  clock.advance(3_000);
  expect(logger.messages('warn')).toEqual(['catalog connection lost, answering from memory']);
  await mirror.stop();
});

test('an address is not reported as unknown because the list of nodes could not be fetched', async () => {
  const catalog = { listNodes: () => Promise.reject(new Error('no server')) };
  const ports = { catalog, clock: new ManualClock(), random: seededRandom(1), logger: silentLogger };
  const mirror = new OnDemandMirror({}, ports, () => undefined);
  await expect(known(() => mirror.nodeWithAddress(Uint8Array.of(10, 0, 0, 1)))).rejects.toThrow('unreachable');
});
