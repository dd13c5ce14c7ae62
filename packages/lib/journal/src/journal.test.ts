import { randomBytes } from 'node:crypto';
import { NO_ACCESS_CONTROL, UNLIMITED, type LocalAccessControl } from '@tribune/acl';
import { Metrics, silentLogger } from '@tribune/platform';
import type { JournalPage, JournalQuery, Stamp } from '@tribune/protocol';
import { decodeChange, differences, stampCommand, type Change } from '@tribune/state-store';
import { harness, type Harness } from '@tribune/state-store/testing';
import { SimClock } from '@tribune/testkit';
import { qualify, tenant } from '@tribune/tenancy';
import { MemoryDatabase } from './database/memory-database';
import { STATE_KEY } from './format/keys';
import { Journal } from './journal';
import { journalDefaults, type JournalOptions } from './options';
import type { OtherServer } from './recording/gap-filler';
import type { Purge } from './retention/purges';
import { decodeState } from './store/state';

const MINUTE_MS = 60_000;

/** A state whose changes go into a journal. Its clock advances by a minute with each command. */
class World {
  readonly clock = new SimClock();
  readonly database = new MemoryDatabase();
  readonly store: Harness = harness();
  journal!: Journal;

  /** Where this journal gets what it has missed. */
  others: readonly OtherServer[] = [];

  purges: readonly Purge[] = [];
  isShared = false;

  constructor(
    public options: Partial<JournalOptions>,
    private readonly access: LocalAccessControl,
  ) {}

  static async start(options: Partial<JournalOptions> = {}, access = NO_ACCESS_CONTROL): Promise<World> {
    const world = new World(options, access);
    await world.open();
    return world;
  }

  async open(): Promise<void> {
    this.journal = new Journal(
      { ...journalDefaults, ...this.options },
      {
        open: async () => this.database,
        access: this.access,
        clock: this.clock,
        logger: silentLogger,
        metrics: new Metrics(),
        others: () => this.others,
        purges: () => this.purges,
        isShared: () => this.isShared,
      },
    );
    await this.journal.start();
  }

  asServer(): OtherServer {
    return { journal: this.journal, applied: async () => this.store.revision, close: () => undefined };
  }

  /** Hands the last command over. */
  record(stamp?: Stamp): void {
    const { revision, last } = this.store;
    const bytes = stamp && stampCommand(new Uint8Array(0), stamp);
    this.journal.add({ revision, deltas: last.deltas, stamp: bytes, appliedMs: this.clock.wallMs(), bytes: 0 });
    this.clock.advance(MINUTE_MS);
  }

  set(key: string, value: string): number {
    this.store.set(key, value);
    this.record();
    return this.store.revision;
  }

  propose(key: string, value: string): void {
    this.store.apply({ type: 'entry-set', kind: 'key-proposal', name: key, value: JSON.stringify({ Value: value }) });
    this.record();
  }

  read(query: Partial<JournalQuery> = {}): Promise<JournalPage> {
    return this.journal.read({ order: 'newestFirst', limit: 100, ...query });
  }

  async values(query: Partial<JournalQuery> = {}): Promise<readonly string[]> {
    return (await this.read(query)).entries.map(({ change }) => textOf(decodeChange(change)));
  }
}

function textOf(change: Change): string {
  if (change.table === 'kv')
    return `${change.row.key}=${change.op === 'delete' ? 'deleted ' : ''}${Buffer.from(change.row.value)}`;
  return `${change.table}:${change.op}`;
}

test('changes that are applied while the journal opens are recorded', async () => {
  const world = await World.start();
  world.set('color', 'red');
  await world.journal.stop();
  const opened = world.open();
  world.set('color', 'green');
  world.set('color', 'blue');
  expect(await world.values()).toEqual(['color=blue', 'color=green', 'color=red']);
  await opened;
});

test('the history of a key has its versions, the newest first', async () => {
  const world = await World.start();
  world.set('color', 'red');
  world.set('colors', 'all');
  world.set('color', 'blue');
  world.store.kv({ verb: 'delete', key: 'color' });
  world.record();
  expect(await world.values({ subject: { of: 'key', name: 'color' } })).toEqual([
    'color=deleted blue',
    'color=blue',
    'color=red',
  ]);
});

test('a key that contains a zero has a history of its own', async () => {
  const world = await World.start();
  world.set('a', 'short');
  world.set('a\0bcdefghijklmnop', 'long');
  expect(await world.values({ subject: { of: 'key', name: 'a' } })).toEqual(['a=short']);
});

test('pages of every search join without gaps or repeats, in both directions', async () => {
  const world = await World.start();
  for (let i = 0; i < 700; i++) world.set(`k/${i % 70}`, String(i));
  const subjects = [undefined, { of: 'keyPrefix', name: 'k/' }, { of: 'key', name: 'k/3' }] as const;
  for (const subject of subjects) {
    for (const order of ['newestFirst', 'oldestFirst'] as const) {
      const all = await allOf(world, { subject, order, limit: 33 });
      const expected = Array.from({ length: 700 }, (_, i) => i).filter((i) => subject?.of !== 'key' || i % 70 === 3);
      expect(all).toEqual(order === 'oldestFirst' ? expected : expected.reverse());
    }
  }
});

async function allOf(world: World, query: Partial<JournalQuery>): Promise<number[]> {
  const numbers: number[] = [];
  for (let cursor: string | undefined; ;) {
    const { entries, next } = await world.read({ ...query, cursor });
    for (const { change } of entries)
      numbers.push(Number(Buffer.from((decodeChange(change).row as { value: Uint8Array }).value)));
    if (!next) return numbers;
    cursor = next;
  }
}

test('revisions and times limit a search', async () => {
  const world = await World.start();
  const startMs = world.clock.wallMs();
  const revisions = ['1', '2', '3', '4', '5'].map((value) => world.set('k', value));
  const subjects = [undefined, { of: 'keyPrefix', name: 'k' }, { of: 'key', name: 'k' }] as const;
  for (const subject of subjects) {
    const between = { afterRevision: revisions[0], throughRevision: revisions[3] };
    expect(await world.values({ subject, ...between })).toEqual(['k=4', 'k=3', 'k=2']);
    const during = { sinceMs: startMs + MINUTE_MS, untilMs: startMs + 2 * MINUTE_MS };
    expect(await world.values({ subject, ...during })).toEqual(['k=3', 'k=2']);
  }
});

test('a time is found among the many changes of a block, also where versions were removed', async () => {
  for (const versionsMax of [50, 3]) {
    const world = await World.start({ versionsMax });
    const startMs = world.clock.wallMs();
    for (let i = 0; i < 250; i++) world.set(`k${i % 7}`, String(i));
    const all = (await world.read({ order: 'oldestFirst', limit: 1_000 })).entries;
    for (const minute of [0, 1, 77, 128, 200, 249, 400]) {
      const atMs = startMs + minute * MINUTE_MS;
      const since = await world.read({ sinceMs: atMs, order: 'oldestFirst', limit: 1_000 });
      expect(since.entries).toEqual(all.filter(({ timeMs }) => timeMs >= atMs));
      const until = await world.read({ untilMs: atMs, limit: 1_000 });
      expect(until.entries.toReversed()).toEqual(all.filter(({ timeMs }) => timeMs <= atMs));
    }
  }
});

test('checks and instances are found by their service, and everything by the node', async () => {
  const world = await World.start();
  world.store.register('N1', {
    service: { id: 'web-1', service: 'Web' },
    checks: [{ checkId: 'c', serviceId: 'web-1', serviceName: 'Web' }, { checkId: 'alive' }],
  });
  world.record();
  world.set('k', 'v');
  const tables = async (query: Partial<JournalQuery>): Promise<readonly string[]> =>
    (await world.values(query)).toSorted();
  expect(await tables({ subject: { of: 'service', name: 'web' } })).toEqual(['checks:put', 'services:put']);
  const all = ['checks:put', 'checks:put', 'nodes:put', 'services:put'];
  expect(await tables({ subject: { of: 'node', name: 'n1' } })).toEqual(all);
  expect(await tables({ kinds: ['node', 'service', 'check'] })).toEqual(all);
  expect(await tables({ kinds: ['kv', 'node'] })).toEqual(['k=v', 'nodes:put']);
});

test('a reader sees only what its token may read', async () => {
  const allows = (_resource: string, _permission: string, name = ''): boolean => name.startsWith('open/');
  const authorizer = { ...UNLIMITED, isUnlimited: false, allows };
  const access = { ...NO_ACCESS_CONTROL, resolve: () => ({ accessor: 'a', authorizer, isCurrent: true }) };
  const world = await World.start({}, access);
  world.set('open/a', '1');
  world.set('secret/a', '2');
  expect(await world.values()).toEqual(['open/a=1']);
  expect(await world.values({ subject: { of: 'key', name: 'secret/a' } })).toEqual([]);
});

test('descriptions of tokens and addresses need a permission for access control', async () => {
  const author = { accessor: 'a1', description: 'payroll, Alice', node: 'n1', address: '10.0.0.9' };
  const allows = (resource: string): boolean => resource !== 'acl';
  const authorizer = { ...UNLIMITED, isUnlimited: false, allows };
  const access = { ...NO_ACCESS_CONTROL, resolve: () => ({ accessor: 'a', authorizer, isCurrent: true }) };
  const world = await World.start({}, access);
  world.store.set('k', '1');
  world.record({ timeMs: world.clock.wallMs(), author, message: '' });
  const { entries } = await world.read({ subject: { of: 'key', name: 'k' } });
  expect(entries.map((entry) => entry.author)).toEqual([{ ...author, description: '', address: '' }]);
  expect(await world.values({ author: 'payroll' })).toEqual([]);
});

test('changes that are applied again after a crash are there once', async () => {
  const world = await World.start();
  world.set('k', '1');
  await world.journal.synced();
  world.set('k', '2');
  await world.read();
  // Without a stop: what was written since `synced` is not certain.
  await world.open();
  world.record();
  expect(await world.values()).toEqual(['k=2', 'k=1']);
  expect(await world.values({ subject: { of: 'key', name: 'k' } })).toEqual(['k=2', 'k=1']);
});

test('a large volume of changes becomes durable without a snapshot, so a start need not queue it again', async () => {
  const world = await World.start();
  world.store.set('k', '1');
  const { revision, last } = world.store;
  world.journal.add({ revision, deltas: last.deltas, appliedMs: world.clock.wallMs(), bytes: 40 << 20 });
  await world.read();
  world.database.losePower(0);
  await world.open();
  expect(await world.values()).toEqual(['k=1']);
});

describe('large values', () => {
  const text = '{"name": "web", "port": 8080},\n'.repeat(4_000);
  const noise = randomBytes(90_000).toString('base64');
  const edited = (value: string, at: number, removed: number): string =>
    `${value.slice(0, at)}new${value.slice(at + removed)}`;

  async function sizesIn({ journal, database }: World): Promise<{ stored: number; counted: number }> {
    await journal.synced();
    let stored = 0;
    for await (const step of database.scan({ from: Buffer.from('r'), to: Buffer.from('s') }, 100))
      for (const [, record] of step) stored += record.length;
    return { stored, counted: decodeState((await database.get(STATE_KEY))!).bytes };
  }

  test('come back as they were written', async () => {
    const world = await World.start();
    const edits = (value: string): string[] => [
      ...[value, edited(value, 0, 0), value, edited(value, 50_000, 3), edited(value, 50_000, 9_000)],
      ...[value, value + value, value, `${value}end`],
    ];
    const values = [...edits(text), ...edits(noise), 'short', text, '', noise];
    for (const value of values) world.set('k', value);
    world.store.apply({ type: 'kv', operation: { verb: 'delete', key: qualify(tenant(), 'k') } });
    world.record();
    const changes = (await world.read({ order: 'oldestFirst', limit: 10 })).entries.slice();
    while (changes.length <= values.length)
      changes.push(...(await world.read({ order: 'oldestFirst', afterRevision: changes.at(-1)!.revision })).entries);
    const valueOf = (row: unknown): string | undefined =>
      row === undefined ? row : Buffer.from((row as { value: Uint8Array }).value).toString();
    const read = changes.map(({ change }) => decodeChange(change));
    expect(read.map(({ row }) => valueOf(row))).toEqual([...values, noise]);
    expect(read.slice(0, -1).map((one) => one.op === 'put' && valueOf(one.before))).toEqual([
      undefined,
      ...values.slice(0, -1),
    ]);
  });

  test('take little room, but count with their whole size', async () => {
    const world = await World.start();
    for (const value of [text, edited(text, 9, 0)]) world.set('text', value);
    for (const value of [noise, edited(noise, 60_000, 0)]) world.set('noise', value);
    const { stored, counted } = await sizesIn(world);
    expect(stored).toBeLessThan(1.7 * noise.length);
    expect(counted).toBeGreaterThan(3 * (text.length + noise.length));
  });

  test('no longer count once they are removed as old versions', async () => {
    const world = await World.start({ versionsMax: 1 });
    for (let version = 0; version < 10; version++) world.set('k', text + version);
    await world.journal.stop();
    expect((await sizesIn(world)).counted).toBeLessThan(5 * text.length);
  });
});

test.each([
  ['unchanged', 'old', []],
  ['excluded', 'new', ['many/']],
])('a restore pauses among many %s keys, and records the changes around them', async (_, value, excludedPrefixes) => {
  const world = await World.start({ excludedPrefixes });
  const [before, after] = [harness(), harness()];
  for (let at = 0; at < 10_000; at++) {
    before.set(`many/${at}`, 'old');
    after.set(`many/${at}`, value);
  }
  for (const key of ['a', 'z']) after.set(key, 'restored');
  const batches = jest.spyOn(world.database, 'batch');
  const deltas = differences(before.tables, after.tables);
  world.store.machine.skipTo(2);
  world.journal.add({ revision: 2, deltas, appliedMs: world.clock.wallMs(), bytes: 0 });
  world.set('later', 'written');
  expect(await world.values()).toEqual(['later=written', 'z=restored', 'a=restored']);
  expect(batches.mock.calls.length).toBeGreaterThanOrEqual(5);
});

test('a state that came from elsewhere leaves a gap', async () => {
  const world = await World.start();
  world.set('k', '1');
  expect((await world.read()).completeAfter).toBe(0);
  world.journal.skipTo(500);
  expect((await world.read()).completeAfter).toBe(500);
});

test('a gap is filled from another server, with authors, and times never decrease', async () => {
  const [world, other] = [await World.start(), await World.start()];
  world.others = [other.asServer()];
  const author = { accessor: 'a1', description: 'deploy', node: 'n1', address: '10.0.0.9' };
  const startMs = other.clock.wallMs();
  for (let i = 0; i < 1_200; i++) {
    other.store.set(`k${i}`, 'v');
    other.record({ timeMs: startMs + i, author, message: 'why' });
  }
  const { revision } = other.store;
  world.journal.skipTo(revision);
  world.journal.add({ revision: revision + 1, deltas: [], appliedMs: startMs + 500, bytes: 0 });
  expect((await world.read()).completeAfter).toBe(revision);
  // Asks every five seconds.
  for (let i = 0; i < 50; i++) await world.clock.elapse(1_000);
  const { entries, completeAfter, next } = await world.read({ limit: 1_000, order: 'oldestFirst' });
  expect(completeAfter).toBe(0);
  expect(entries[0]).toMatchObject({ revision: 2, timeMs: startMs, author, message: 'why' });
  const { entries: rest } = await world.read({ limit: 1_000, order: 'oldestFirst', cursor: next });
  const all = [...entries, ...rest];
  expect(all.map((entry) => entry.revision)).toEqual(Array.from({ length: 1_200 }, (_, i) => i + 2));
  expect(all.map(({ timeMs }) => timeMs)).toEqual(all.map(({ timeMs }) => timeMs).toSorted((a, b) => a - b));
  expect(await world.values({ author: 'DEPLOY', limit: 1 })).toEqual(['k1199=v']);
  expect(await world.values({ author: 'nobody' })).toEqual([]);
});

test('a server that does not answer may have what the others lack', async () => {
  const [world, short, long] = [await World.start(), await World.start(), await World.start()];
  for (const other of [short, long]) for (let i = 0; i < 10; i++) other.set(`k${i}`, 'v');
  // This one began at revision 6.
  short.journal = (await World.start()).journal;
  short.journal.skipTo(6);
  for (const revision of [7, 8, 9, 10, 11]) {
    const { entries } = await long.read({ afterRevision: revision - 1, throughRevision: revision });
    const deltas = entries.map(({ change }) => decodeChange(change));
    short.journal.add({ revision, deltas, appliedMs: world.clock.wallMs(), bytes: 0 });
  }
  let isSilent = true;
  const applied = async (): Promise<number> => {
    if (isSilent) throw new Error('connection refused');
    return 11;
  };
  const close = (): void => undefined;
  world.others = [
    { journal: short.journal, applied: async () => 11, close },
    { journal: long.journal, applied, close },
  ];
  world.journal.skipTo(11);
  await world.read();
  for (let i = 0; i < 30; i++) await world.clock.elapse(1_000);
  expect((await world.read()).completeAfter).toBe(6);
  expect(await world.values()).toHaveLength(5);
  isSilent = false;
  for (let i = 0; i < 60; i++) await world.clock.elapse(1_000);
  expect((await world.read()).completeAfter).toBe(0);
  expect(await world.values({ order: 'oldestFirst' })).toEqual(Array.from({ length: 10 }, (_, i) => `k${i}=v`));
});

test('the number of versions of a key is limited, and their memory is freed', async () => {
  const world = await World.start({ versionsMax: 4 });
  for (let i = 0; i < 500; i++) world.set('hot', String(i));
  const versions = await world.values({ subject: { of: 'key', name: 'hot' } });
  expect(versions.slice(0, 4)).toEqual(['hot=499', 'hot=498', 'hot=497', 'hot=496']);
  expect(versions.length).toBeLessThan(40);
});

test('the oldest version left is no creation, as the key may have existed before', async () => {
  const world = await World.start({ versionsMax: 2 });
  world.set('a', 'one');
  world.store.apply({ type: 'kv', operation: { verb: 'delete', key: 'a' } });
  world.record();
  for (const value of ['two', 'three']) world.set('a', value);
  await world.read();
  expect(await world.values({ subject: { of: 'key', name: 'a' } })).toEqual(['a=three', 'a=two', 'a=deleted one']);
});

test('proposals are among the records of their key, and do not decide where its versions end', async () => {
  const world = await World.start({ versionsMax: 2 });
  world.set('a', 'one');
  world.store.apply({ type: 'kv', operation: { verb: 'delete', key: 'a' } });
  world.record();
  for (const value of ['1', '2', '3', '4', '5', '6']) world.propose('a', value);
  await world.read();
  const { entries } = await world.read({ subject: { of: 'key', name: 'a' } });
  const changes = entries.map(({ change }) => decodeChange(change));
  expect(changes.slice(-2)).toMatchObject([{ table: 'entries' }, { table: 'kv', op: 'delete' }]);
});

test('a nearly full disk has a short history', async () => {
  const world = await World.start();
  world.database.freeBytes = async () => 3 * 300_000;
  for (let i = 0; i < 3_000; i++) world.set(`k${i}`, 'v'.repeat(100));
  await world.read();
  await world.clock.elapse(MINUTE_MS);
  const { completeAfter } = await world.read();
  expect(completeAfter).toBeGreaterThan(1_000);
  expect(completeAfter).toBeLessThan(3_000);
});

test('old changes are removed, and the answer says since when it is complete', async () => {
  const world = await World.start({ retentionMs: 60 * MINUTE_MS });
  const revisions = Array.from({ length: 600 }, (_, i) => world.set(`k${i}`, 'v'));
  await world.read();
  world.clock.advance(MINUTE_MS);
  await new Promise(setImmediate);
  const { entries, completeAfter } = await world.read({ order: 'oldestFirst' });
  // By blocks of 512 changes.
  expect(completeAfter).toBe(revisions[511]);
  expect(entries[0]!.revision).toBe(revisions[512]);
});

test.each([
  [{ limit: 0 }, 'limit: must be 1 to 1000'],
  [{ cursor: 'x' }, 'cursor: is not one of the journal'],
])('%j is refused', async (query, sentence) => {
  const world = await World.start();
  await expect(world.read(query)).rejects.toThrow(sentence);
});

test('a journal that is switched off says so', async () => {
  const world = await World.start({ isEnabled: false });
  world.set('k', 'v');
  await expect(world.read()).rejects.toThrow('switched off');
});

describe('keys without a history', () => {
  const isOnDisk = async ({ database }: World, text: string): Promise<boolean> => {
    for await (const step of database.scan({ from: Buffer.alloc(0), to: Buffer.of(0xff) }, 100))
      if (step.some(([, value]) => value.includes(text))) return true;
    return false;
  };

  test('an excluded prefix is not recorded, and what was recorded before is erased', async () => {
    const world = await World.start();
    world.set('vault/a', 'old secret');
    await world.journal.stop();
    world.options = { excludedPrefixes: ['vault/'] };
    await world.open();
    world.set('vaulted', 'kept');
    world.propose('vault/a', 'proposed secret');
    const last = world.set('vault/a', 'new secret');
    expect(await world.values()).toEqual(['vaulted=kept']);
    expect((await world.read({ subject: { of: 'key', name: 'vault/a' } })).completeAfter).toBe(last);
    await world.clock.elapse(MINUTE_MS);
    expect([await isOnDisk(world, 'secret'), await isOnDisk(world, 'kept')]).toEqual([false, true]);
  });

  test('a purge hides earlier changes at once, erases them soon, and keeps later ones', async () => {
    const world = await World.start();
    world.set('db/password', 'leaked');
    world.set('other', 'kept');
    const throughRevision = world.set('db/password', 'changed');
    world.purges = [{ prefix: 'db/', throughRevision }];
    world.set('db/user', 'later');
    expect(await world.values()).toEqual(['db/user=later', 'other=kept']);
    expect((await world.read({ subject: { of: 'keyPrefix', name: 'db/' } })).completeAfter).toBe(throughRevision);
    expect((await world.read()).completeAfter).toBe(0);
    await world.clock.elapse(MINUTE_MS);
    expect([await isOnDisk(world, 'leaked'), await isOnDisk(world, 'later')]).toEqual([false, true]);
  });
});

describe('a full journal with tenants', () => {
  const [SHOP, BANK] = [tenant('', 'shop'), tenant('', 'bank')];
  const BIG = 'x'.repeat(2_000);
  const BYTES_MAX = 20_000;
  const config = { subject: { of: 'key', name: qualify(BANK, 'config') } } as const;
  const entry = (kind: string, name: string, value: object) => (world: World) => {
    world.store.apply({ type: 'entry-set', kind, name, value: JSON.stringify({ ...value, BIG }) });
    world.record();
  };
  const storedBytes = async (world: World): Promise<number> => {
    let bytes = 0;
    for await (const step of world.database.scan({ from: Buffer.of(0), to: Buffer.of(255) }, 100))
      for (const [key, value] of step) bytes += key.length + value.length;
    return bytes;
  };

  async function flooded(write: (world: World, at: number) => void): Promise<World> {
    const world = await World.start({ bytesMax: BYTES_MAX });
    world.isShared = true;
    for (const value of ['good', 'bad']) world.set(config.subject.name, value);
    for (let at = 0; at < 90; at++) {
      write(world, at);
      if (at % 30 === 29) await world.clock.elapse(MINUTE_MS);
    }
    await world.clock.elapse(MINUTE_MS);
    return world;
  }
  const floodKeys = (world: World, at: number) => world.set(qualify(SHOP, `k${at}`), BIG);

  test.each<[string, (world: World, at: number) => void]>([
    ['values', floodKeys],
    ['values of the default tenant', (world, at) => world.set(`k${at}`, BIG)],
    ['long names', (world, at) => world.set(qualify(SHOP, `${at}${BIG}`), '')],
    ['policies', (world, at) => entry('acl-policy', `p${at}`, { Namespace: 'shop' })(world)],
    ['prepared queries', (world, at) => entry('prepared-query', `q${at}`, {})(world)],
  ])("keeps a namespace's changes, and its size, whatever %s others write", async (_, write) => {
    const world = await flooded(write);
    expect(await world.read(config)).toMatchObject({ entries: { length: 2 }, completeAfter: 0 });
    expect((await world.read({ tenant: BANK, kinds: ['kv', 'check', 'acl'] })).completeAfter).toBe(0);
    const all = await world.read();
    expect(all.entries.filter(({ revision }) => revision > all.completeAfter)).toHaveLength(
      world.store.revision - all.completeAfter,
    );
    expect(all.entries.length).toBeGreaterThan(5);
    // Blocks repeat the names.
    expect(await storedBytes(world)).toBeLessThan(2.2 * BYTES_MAX);
  });

  test('tells the busy namespace where its history begins, also after a restart', async () => {
    const world = await flooded(floodKeys);
    await world.journal.stop();
    await world.open();
    for (const query of [{ subject: { of: 'keyPrefix', name: qualify(SHOP, '') } } as const, { tenant: SHOP }]) {
      const { entries, completeAfter } = await world.read(query);
      expect(completeAfter).toBe(entries.at(-1)!.revision - 1);
    }
  });

  test('gives two busy namespaces equal parts', async () => {
    const world = await flooded((one, at) => one.set(qualify(at < 45 ? tenant('', 'a') : SHOP, `k${at}`), BIG));
    for (const name of ['a', 'shop'])
      expect([4, 5]).toContain((await world.read({ tenant: tenant('', name) })).entries.length);
  });

  test('gives a server that was away all that it still has', async () => {
    const other = await flooded(floodKeys);
    const world = await World.start();
    world.others = [other.asServer()];
    world.journal.skipTo(other.store.revision);
    await world.clock.elapse(MINUTE_MS);
    expect(await world.read(config)).toMatchObject({ entries: { length: 2 }, completeAfter: 0 });
    expect((await world.read({ tenant: SHOP })).completeAfter).toBe((await other.read({ tenant: SHOP })).completeAfter);
  });
});
