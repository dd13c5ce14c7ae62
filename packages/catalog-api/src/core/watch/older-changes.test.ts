import { UNLIMITED } from '@tribune/acl';
import type { Journal } from '@tribune/journal';
import { seededRandom } from '@tribune/platform';
import { frozenTables, type ReadTables } from '@tribune/state-store';
import { randomCommands } from '@tribune/state-store/testing';
import { LocalState, SimClock } from '@tribune/testkit';
import { memoryJournal } from '../../../test/harness/memory-journal';
import { OlderChanges } from './older-changes';
import { instanceProjection } from './projections/instances';
import { keyProjection } from './projections/keys';
import type { Projection } from './projections/projection';
import { RecentChanges } from './recent-changes';
import { watchDefaults, Watches } from './watches';

const COMMANDS = 400;

describe('changes from the journal', () => {
  let state: LocalState;
  let journal: Journal;
  const moments: ReadTables[] = [];

  beforeAll(async () => {
    state = new LocalState(new SimClock());
    journal = await memoryJournal(state);
    for (const command of await randomCommands(11, COMMANDS)) {
      moments[state.machine.revision] = frozenTables(state.view.tables);
      state.apply(command);
    }
  });
  afterAll(() => journal.stop());

  /** A server that was started again, and remembers only a few revisions. */
  function restarted(revisionsMax: number): Watches {
    const recent = { ...watchDefaults.recent, revisionsMax, idleRevisionsMax: 1 };
    return new Watches(
      { view: state.view, clock: new SimClock(), random: seededRandom(1), journal },
      { ...watchDefaults, recent },
    );
  }

  async function resumed<Item, Key>(
    watches: Watches,
    from: number,
    projection: Projection<Item, Key>,
    keyOf: (item: Item) => string,
    textOf: (key: Key) => string,
  ): Promise<readonly [ReadonlyMap<string, Item>, ReadonlyMap<string, Item>] | undefined> {
    const { subject } = await watches.rows(String(projection.watch), UNLIMITED, () => projection);
    await subject.recall(from);
    const itemsOf = (items: readonly Item[]): Map<string, Item> => new Map(items.map((item) => [keyOf(item), item]));
    const seen = itemsOf(projection.items(moments[from]!));
    for (let at = from; at < state.machine.revision;) {
      const page = subject.after(at, 'resumed');
      if (!page) return undefined;
      for (const { revision, upserts, removals } of page.changes) {
        expect(revision).toBeGreaterThan(at);
        at = revision;
        for (const key of removals) seen.delete(textOf(key));
        for (const item of upserts) seen.set(keyOf(item), item);
      }
      at = page.through;
    }
    return [sorted(seen), sorted(itemsOf(projection.items(state.view.tables)))];
  }

  it.each([1, 100, 250, COMMANDS - 5])('lead a client from revision %d to the state of today', async (from) => {
    const watches = restarted(COMMANDS);
    const web = instanceProjection('web', false, UNLIMITED);
    const nodeAndId = ({ node, service }: { node: { node: string }; service: { id: string } }): string =>
      `${node.node}/${service.id}`;
    const [seen, today] = (await resumed(
      watches,
      from,
      web,
      nodeAndId,
      ({ node, serviceId }) => `${node}/${serviceId}`,
    ))!;
    expect(seen).toEqual(today);
    const keys = await resumed(watches, from, keyProjection('', UNLIMITED), ({ key }) => key, String);
    expect(keys![0]).toEqual(keys![1]);
  });

  it('are enough for keys also when there were too many changes of other things, but not for instances', async () => {
    const keys = await resumed(restarted(20), 1, keyProjection('a/', UNLIMITED), ({ key }) => key, String);
    expect(keys![0]).toEqual(keys![1]);
    const web = instanceProjection('web', false, UNLIMITED);
    expect(await resumed(restarted(20), 1, web, ({ service }) => service.id, String)).toBeUndefined();
  });
});

const sorted = <Item>(items: ReadonlyMap<string, Item>): ReadonlyMap<string, Item> =>
  new Map([...items].sort(([a], [b]) => (a < b ? -1 : 1)));

test('a search of the journal gives up when few changes are too large', async () => {
  const state = new LocalState(new SimClock());
  const journal = await memoryJournal(state);
  const after = state.machine.revision;
  for (let at = 0; at < 10; at++)
    state.apply({ type: 'kv', operation: { verb: 'set', key: 'a', value: Buffer.alloc(10_000, at), flags: 0n } });
  const older = new OlderChanges(state.view, new RecentChanges(state.view, watchDefaults.recent), journal);
  const search = (bytesMax: number) =>
    older.search({ kinds: ['kv'] }, { after, through: state.machine.revision }, { countMax: 100, bytesMax });
  expect([(await search(1 << 20))?.length, await search(50_000)]).toEqual([10, undefined]);
  await journal.stop();
});
