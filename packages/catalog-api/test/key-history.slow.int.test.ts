import { startHarness, type Harness } from './harness/agent-harness';
import { asking, indexOf, jsonOf, textOf, type Ask } from './harness/ask';
import { guarded, tokensWith } from './harness/guarded-state';

interface Version {
  readonly Revision: number;
  readonly Time: string;
  readonly Action: string;
  readonly Value?: string | null;
  readonly Flags?: number;
}
interface History {
  readonly Versions: readonly Version[];
  readonly Next?: number;
}
interface Restored {
  readonly Revision: number;
  readonly RestoredTo: number;
  readonly Changes: readonly { readonly Key: string; readonly Action: string }[];
  readonly Kept: readonly { readonly Key: string; readonly Reason: string; readonly Session: string }[];
}

const FLAGS = '18446744073709551615';
const BINARY = Buffer.from([0, 255, 254, 10, 0, 128]);

let harness: Harness;
let ask: Ask;
const revision = (): number => harness.state.view.revision;
/** The value of a key, or the status of the answer without one. */
const valueOf = async (key: string, query = ''): Promise<string | number> => {
  const answer = await ask(`GET /v1/kv/${key}?raw${query}`);
  return answer.status === 200 ? textOf(answer) : answer.status;
};
const restore = async (line: string): Promise<Restored> => jsonOf(await ask(`PUT /v1/kv/${line}`));

beforeEach(async () => {
  harness = await startHarness();
  ask = asking(harness);
});
afterEach(() => harness.stop());

async function lock(key: string, value: string): Promise<string> {
  const { ID } = jsonOf<{ ID: string }>(await ask('PUT /v1/session/create', { NodeChecks: [] }));
  await ask(`PUT /v1/kv/${key}?acquire=${ID}`, value);
  return ID;
}

describe('the history of a key', () => {
  test('has every version, with its value, flags and what was done', async () => {
    await ask('PUT /v1/kv/a', 'one');
    await ask(`PUT /v1/kv/a?flags=${FLAGS}`, BINARY);
    const session = await lock('a', 'locked');
    await ask(`PUT /v1/kv/a?release=${session}`, 'free');
    await ask('DELETE /v1/kv/a');
    const answer = await ask('GET /v1/kv/a?history');
    const { Versions, Next } = jsonOf<History>(answer);
    expect(Next).toBeUndefined();
    expect(
      Versions.map(({ Action, Value }) => [Action, Value && Buffer.from(Value, 'base64').toString('latin1')]),
    ).toEqual([
      ['deleted', undefined],
      ['unlocked', 'free'],
      ['locked', 'locked'],
      ['changed', BINARY.toString('latin1')],
      ['created', 'one'],
    ]);
    expect(textOf(answer)).toMatch(new RegExp(`"Flags": ?${FLAGS}`));
    expect(Versions[0]!.Time).toMatch(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/);
  });

  test('is read in pages', async () => {
    for (let i = 0; i < 5; i++) await ask('PUT /v1/kv/a', String(i));
    const values: (string | null | undefined)[] = [];
    for (let before = ''; ;) {
      const { Versions, Next } = jsonOf<History>(await ask(`GET /v1/kv/a?history&limit=2${before}`));
      values.push(...Versions.map(({ Value }) => Value));
      if (Next === undefined) break;
      before = `&before=${Next}`;
    }
    expect(values.map((value) => Buffer.from(value!, 'base64').toString())).toEqual(['4', '3', '2', '1', '0']);
  });
});

describe('keys as they were', () => {
  test('at each revision, alone, as a tree and as names', async () => {
    await ask('PUT /v1/kv/app/a', 'one');
    const first = revision();
    await ask('PUT /v1/kv/app/b', 'two');
    await ask('PUT /v1/kv/app/a', 'three');
    const second = revision();
    await ask('DELETE /v1/kv/app/?recurse');
    await ask('PUT /v1/kv/app/c', 'four');
    expect([await valueOf('app/a', `&revision=${first}`), await valueOf('app/a', `&revision=${second}`)]).toEqual([
      'one',
      'three',
    ]);
    expect([await valueOf('app/b', `&revision=${first}`), await valueOf('app/a')]).toEqual([404, 404]);
    const tree = await ask(`GET /v1/kv/app/?recurse&revision=${second}`);
    expect(indexOf(tree)).toBe(second);
    expect(jsonOf<Record<string, unknown>[]>(tree).map(({ Key, Value }) => [Key, Value])).toEqual([
      ['app/a', Buffer.from('three').toString('base64')],
      ['app/b', Buffer.from('two').toString('base64')],
    ]);
    expect(jsonOf(await ask(`GET /v1/kv/app/?keys&revision=${first}`))).toEqual(['app/a']);
  });

  test('at a time', async () => {
    await ask('PUT /v1/kv/a', 'one');
    const { Versions } = jsonOf<History>(await ask('GET /v1/kv/a?history'));
    // Times have milliseconds.
    while (Date.now() <= Date.parse(Versions[0]!.Time)) await new Promise((resolve) => setImmediate(resolve));
    await ask('PUT /v1/kv/a', 'two');
    expect(await valueOf('a', `&at=${Versions[0]!.Time}`)).toBe('one');
    expect(await valueOf('a', '&at=0s')).toBe('two');
  });

  test.each([
    ['revision=x', 400, /^Invalid revision "x"/],
    ['revision=99999', 400, /^revision 99999 does not exist yet/],
    ['at=yesterday', 400, /^Invalid at "yesterday"/],
    ['at=2h&revision=1', 400, /^Conflicting flags/],
    ['history&limit=0', 400, /^Invalid limit/],
    ['history&recurse', 400, /history is about one key/],
  ])('%s is answered with %d', async (query, status, text) => {
    const answer = await ask(`GET /v1/kv/a?${query}`);
    expect([answer.status, textOf(answer)]).toEqual([status, expect.stringMatching(text)]);
  });
});

describe('restoring one key', () => {
  test('brings back value and flags, also after a deletion', async () => {
    await ask(`PUT /v1/kv/a?flags=${FLAGS}`, BINARY);
    const wanted = revision();
    await ask('DELETE /v1/kv/a');
    const deleted = revision();
    expect(textOf(await ask(`PUT /v1/kv/a?restore=${wanted}`))).toBe('true');
    const entry = harness.state.view.tables.kv.get('a')!;
    expect([entry.flags, Buffer.from(entry.value)]).toEqual([BigInt(FLAGS), BINARY]);
    const gone = await ask(`PUT /v1/kv/a?restore=${deleted}`);
    expect([gone.status, textOf(gone)]).toEqual([
      400,
      `"a" did not exist at revision ${deleted}. Choose an earlier one.`,
    ]);
  });

  test('with cas writes only over the version that the caller has seen', async () => {
    await ask('PUT /v1/kv/a', 'one');
    const wanted = revision();
    await ask('PUT /v1/kv/a', 'two');
    const seen = revision();
    await ask('PUT /v1/kv/a', 'three');
    expect(textOf(await ask(`PUT /v1/kv/a?restore=${wanted}&cas=${seen}`))).toBe('false');
    expect(await valueOf('a')).toBe('three');
    expect(textOf(await ask(`PUT /v1/kv/a?restore=${wanted}&cas=${revision()}`))).toBe('true');
    expect(await valueOf('a')).toBe('one');
  });

  test('does not touch a locked key, unless asked to', async () => {
    await ask('PUT /v1/kv/a', 'one');
    const wanted = revision();
    const session = await lock('a', 'mine');
    const refused = await ask(`PUT /v1/kv/a?restore=${wanted}`);
    expect([refused.status, textOf(refused)]).toEqual([409, expect.stringContaining(`locked by session ${session}`)]);
    expect(await valueOf('a')).toBe('mine');
    expect(textOf(await ask(`PUT /v1/kv/a?restore=${wanted}&locked`))).toBe('true');
    expect(harness.state.view.tables.kv.get('a')).toMatchObject({ session, value: Buffer.from('one') });
  });
});

describe('restoring a prefix', () => {
  test('undoes a recursive delete of more keys than a transaction of Consul can have, at once', async () => {
    for (let i = 0; i < 1_000; i++)
      harness.state.apply({
        type: 'kv',
        operation: { verb: 'set', key: `app/${i}`, value: Buffer.from([i & 255, 0, i >> 8]), flags: BigInt(i) << 54n },
      });
    const before = harness.state.view.tables.kv.withPrefix('app/');
    await ask('DELETE /v1/kv/app/?recurse');
    await ask('PUT /v1/kv/app/new', 'later');
    await ask('PUT /v1/kv/app/7', 'later');
    const { Changes, Kept, Revision } = await restore(`app/?recurse&undo=${revision() - 2}`);
    expect([Changes.length, Kept]).toEqual([999, [{ Key: 'app/7', Reason: 'changed', Session: '' }]]);
    const content = ({ key, value, flags }: (typeof before)[number]) => [
      key,
      Buffer.from(value).toString('hex'),
      flags,
    ];
    const { kv } = harness.state.view.tables;
    const restored = kv.withPrefix('app/').filter(({ modifyIndex }) => modifyIndex === Revision);
    expect(restored.map(content)).toEqual(before.filter(({ key }) => key !== 'app/7').map(content));
    expect([await valueOf('app/new'), await valueOf('app/7')]).toEqual(['later', 'later']);
  });

  test('to a revision changes exactly what the dry run lists, and nothing that is locked', async () => {
    for (const key of ['same', 'changed', 'deleted', 'held']) await ask(`PUT /v1/kv/app/${key}`, 'old');
    await ask('PUT /v1/kv/apple', 'old');
    const wanted = revision();
    await ask('PUT /v1/kv/app/changed', 'new');
    await ask('DELETE /v1/kv/app/deleted');
    await ask('PUT /v1/kv/app/created', 'new');
    await ask('PUT /v1/kv/apple', 'new');
    const session = await lock('app/held', 'new');
    const now = revision();
    const preview = await restore(`app/?recurse&restore=${wanted}&dry-run`);
    expect(preview).toEqual({
      Revision: now,
      RestoredTo: wanted,
      Changes: [
        { Key: 'app/changed', Action: 'update' },
        { Key: 'app/deleted', Action: 'create' },
        { Key: 'app/created', Action: 'delete' },
      ],
      Kept: [{ Key: 'app/held', Reason: 'locked', Session: session }],
    });
    expect(revision()).toBe(now);
    expect(await restore(`app/?recurse&restore=${wanted}&cas=${now}`)).toEqual({ ...preview, Revision: now + 1 });
    const tree = jsonOf<{ Key: string; Value: string }[]>(await ask('GET /v1/kv/app?recurse'));
    expect(tree.map(({ Key, Value }) => `${Key} ${Buffer.from(Value, 'base64').toString()}`)).toEqual([
      'app/changed old',
      'app/deleted old',
      'app/held new',
      'app/same old',
      'apple new',
    ]);
  });

  test('is refused if something has changed since the preview', async () => {
    await ask('PUT /v1/kv/app/a', 'one');
    const wanted = revision();
    await ask('PUT /v1/kv/app/a', 'two');
    const { Revision } = await restore(`app/?recurse&restore=${wanted}&dry-run`);
    await ask('PUT /v1/kv/app/b', 'unseen');
    expect(await ask(`PUT /v1/kv/app/?recurse&restore=${wanted}&cas=${Revision}`)).toMatchObject({ status: 409 });
    expect(await valueOf('app/a')).toBe('two');
  });

  test('of more data than a transaction can have changes nothing', async () => {
    for (let i = 0; i < 4; i++) await ask(`PUT /v1/kv/app/${i}`, Buffer.alloc(500_000));
    await ask('DELETE /v1/kv/app/?recurse');
    const now = revision();
    const answer = await ask('PUT /v1/kv/app/?recurse&undo=last');
    expect([answer.status, textOf(answer)]).toEqual([
      413,
      expect.stringMatching(/^4 keys below "app\/" are different/),
    ]);
    expect(revision()).toBe(now);
    expect(textOf(await ask(`PUT /v1/kv/app/1?undo=${now}`))).toBe('true');
  });
});

test('a write at the same time is neither lost nor half restored', async () => {
  await harness.stop();
  let races = 0;
  harness = await startHarness({}, (state) => {
    const propose = state.propose.bind(state);
    return Object.assign(Object.create(state) as typeof state, {
      propose: async (command: Uint8Array) => {
        // Another client is faster, twice.
        const value = Buffer.from(`race ${races}`);
        if (races > 0 && races++ < 3)
          state.apply({ type: 'kv', operation: { verb: 'set', key: 'app/a', value, flags: 0n } });
        return propose(command);
      },
    });
  });
  ask = asking(harness);
  await ask('PUT /v1/kv/app/a', 'old');
  await ask('PUT /v1/kv/app/b', 'old');
  const wanted = revision();
  await ask('DELETE /v1/kv/app/?recurse');
  races = 1;
  const { Changes, Revision } = await restore(`app/?recurse&restore=${wanted}`);
  expect(Changes.map(({ Key }) => Key)).toEqual(['app/a', 'app/b']);
  const { kv } = harness.state.view.tables;
  expect([kv.get('app/a'), kv.get('app/b')]).toMatchObject([{ modifyIndex: Revision }, { modifyIndex: Revision }]);
  expect(jsonOf<History>(await ask('GET /v1/kv/app/a?history')).Versions.map(({ Action }) => Action)).toEqual([
    'changed',
    'changed',
    'created',
    'deleted',
    'created',
  ]);
});

test('who may read a key reads its history, and who may write it restores it', async () => {
  await harness.stop();
  const access = tokensWith({
    all: 'key_prefix "" { policy = "write" }',
    reader: 'key_prefix "app/" { policy = "read" }',
    writer: 'key_prefix "app/" { policy = "write" } key "app/secret" { policy = "deny" }',
  });
  harness = await startHarness({}, (state) => guarded(state, access), access);
  const plain = asking(harness);
  const statusOf = async (token: string, line: string): Promise<number> =>
    (await plain(line, undefined, { 'X-Consul-Token': token })).status;
  await plain('PUT /v1/kv/app/secret', 'hidden', { 'X-Consul-Token': 'all' });
  for (const value of ['one', 'two']) await plain('PUT /v1/kv/app/a', value, { 'X-Consul-Token': 'all' });
  const wanted = revision() - 1;
  const tree = await plain(`GET /v1/kv/app/?keys&revision=${wanted}`, undefined, { 'X-Consul-Token': 'writer' });
  expect([jsonOf(tree), tree.headers['x-consul-results-filtered-by-acls']]).toEqual([['app/a'], 'true']);
  for (const query of ['history', `revision=${wanted}`]) {
    expect(await statusOf('nobody', `GET /v1/kv/app/a?${query}`)).toBe(403);
    expect(await statusOf('reader', `GET /v1/kv/app/a?${query}`)).toBe(200);
  }
  expect(await statusOf('reader', `PUT /v1/kv/app/a?restore=${wanted}`)).toBe(403);
  expect(await statusOf('reader', `PUT /v1/kv/app/?recurse&restore=${wanted}&dry-run`)).toBe(403);
  // A key below it may not be written.
  expect(await statusOf('writer', `PUT /v1/kv/app/?recurse&restore=${wanted}`)).toBe(403);
  expect(await statusOf('writer', `PUT /v1/kv/app/a?restore=${wanted}`)).toBe(200);
  expect(await statusOf('all', `PUT /v1/kv/app/?recurse&restore=${wanted}`)).toBe(200);
});
