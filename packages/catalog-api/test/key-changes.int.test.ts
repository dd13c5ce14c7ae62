import { startHarness, NODE_NAME, type Harness } from './harness/agent-harness';
import { asking, indexOf, jsonOf, textOf, type Ask } from './harness/ask';

let harness: Harness;
let ask: Ask;

beforeAll(async () => {
  harness = await startHarness();
  ask = asking(harness);
});
beforeEach(() => ask('PUT /v1/kv/app/color', 'blue'));
afterEach(() => ask('PUT /v1/key-change/withdraw/app/color'));
afterAll(() => harness.stop());

const here = `first=node=${NODE_NAME}`;
const elsewhere = 'first=ring=canary';
const color = async (): Promise<string> => textOf(await ask('GET /v1/kv/app/color?raw'));
const stateOf = async (): Promise<unknown> =>
  jsonOf<readonly { State: string }[]>(await ask('GET /v1/key-changes?prefix=app/')).map(({ State }) => State);

test('a client that is first gets the value at once, also while it waits, and loses it when it goes back', async () => {
  const before = await ask('GET /v1/kv/app/color?raw');
  const waiting = ask(`GET /v1/kv/app/color?raw&index=${indexOf(before)}&wait=30s`);
  expect(jsonOf(await ask(`PUT /v1/key-change/propose/app/color?${here}`, 'red'))).toMatchObject({ State: 'staged' });
  const staged = await waiting;
  expect([textOf(staged), await color(), await stateOf()]).toEqual(['red', 'red', ['staged']]);
  expect(jsonOf<readonly { Value: string }[]>(await ask('GET /v1/kv/app/?recurse'))[0]!.Value).toBe('cmVk');
  const next = ask(`GET /v1/kv/app/color?raw&index=${indexOf(staged)}&wait=30s`);
  expect(jsonOf(await ask('PUT /v1/key-change/withdraw/app/color'))).toBe(true);
  const after = await next;
  expect([textOf(after), await color(), await stateOf()]).toEqual(['blue', 'blue', []]);
  expect(indexOf(after)).toBeGreaterThan(indexOf(staged));
});

test('a check-and-set that is based on a canary value fails, also after the rollout', async () => {
  await ask(`PUT /v1/key-change/propose/app/color?${here}`, 'red');
  const [{ ModifyIndex }] = jsonOf<[{ ModifyIndex: number }]>(await ask('GET /v1/kv/app/color'));
  const edit = async () => jsonOf(await ask(`PUT /v1/kv/app/color?cas=${ModifyIndex}`, 'dark red'));
  const during = await edit();
  await ask('PUT /v1/key-change/withdraw/app/color');
  expect([during, await edit(), await color()]).toEqual([false, false, 'blue']);
});

test.each(['app/color?raw', 'app/color?', 'app/?recurse', 'app/?recurse&stream'])(
  'a canary reads the stored value with %s&stored',
  async (path) => {
    await ask(`PUT /v1/key-change/propose/app/color?${here}`, 'red');
    expect(textOf(await ask(`GET /v1/kv/${path}`))).toMatch(/red|cmVk/);
    expect(textOf(await ask(`GET /v1/kv/${path}&stored`))).toMatch(/blue|Ymx1ZQ/);
    expect(await color()).toBe('red');
  },
);

test('a prefix of any size is deleted only in the version that was read', async () => {
  const keys = Array.from({ length: 100 }, (_, at) => at);
  for (const part of ['a', 'b'])
    await ask('PUT /v1/txn', JSON.stringify(keys.map((at) => ({ KV: { Verb: 'set', Key: `tree/${part}${at}` } }))));
  const seen = async () => indexOf(await ask('GET /v1/kv/tree/?keys'));
  const remove = async (index) => jsonOf(await ask(`DELETE /v1/kv/tree/?recurse&unchanged-since=${index}`));
  const before = await seen();
  await ask('PUT /v1/kv/tree/new', 'x');
  expect([await remove(before), jsonOf(await ask('GET /v1/kv/tree/?keys')).length]).toEqual([false, 201]);
  expect([await remove(await seen()), (await ask('GET /v1/kv/tree/?keys')).status]).toEqual([true, 404]);
  expect((await ask('DELETE /v1/kv/app/color?unchanged-since=1')).status).toBe(400);
});

test.each(['false', 'False', '0', 'no', 'off'])('a deletion with recurse=%s leaves the keys below', async (value) => {
  await ask('PUT /v1/kv/app', 'x');
  await ask(`DELETE /v1/kv/app?recurse=${value}`);
  expect([(await ask('GET /v1/kv/app')).status, await color()]).toEqual([404, 'blue']);
});

test('all others keep the value until it is released', async () => {
  await ask(`PUT /v1/key-change/propose/app/color?${elsewhere}&message=why`, 'green');
  expect(await color()).toBe('blue');
  expect((await ask(`PUT /v1/key-change/propose/app/color?${here}`, 'red')).status).toBe(409);
  expect(jsonOf(await ask('PUT /v1/key-change/release/app/color'))).toEqual({ State: 'done' });
  expect([await color(), await stateOf()]).toEqual(['green', []]);
});

test.each([
  ['release', 'black'],
  ['withdraw', 'blue'],
])('%s acts only on the change that was reviewed', async (step, value) => {
  const idNow = async () => jsonOf<readonly { ID: string }[]>(await ask('GET /v1/key-changes?prefix=app/'))[0]!.ID;
  await ask(`PUT /v1/key-change/propose/app/color?${elsewhere}`, 'red');
  const reviewed = await idNow();
  await ask('PUT /v1/key-change/withdraw/app/color');
  await ask(`PUT /v1/key-change/propose/app/color?${elsewhere}`, 'black');
  expect((await ask(`PUT /v1/key-change/${step}/app/color?id=${reviewed}`)).status).toBe(409);
  expect((await ask(`PUT /v1/key-change/${step}/app/color?id=${await idNow()}`)).status).toBe(200);
  expect(await color()).toBe(value);
});

test('a write is for everybody, and ends the value of some', async () => {
  await ask(`PUT /v1/key-change/propose/app/color?${here}`, 'red');
  await ask('PUT /v1/kv/app/color', 'white');
  expect([await color(), await stateOf()]).toEqual(['white', ['outdated']]);
  expect((await ask('PUT /v1/key-change/release/app/color')).status).toBe(409);
});

test.each([
  ['PUT /v1/key-change/propose/app/color', 400, 'No rule asks for an approval of "app/color": write it'],
  [`PUT /v1/key-change/propose/app/new?${here}`, 400, 'Only a new value of an existing key can have a canary rollout'],
  ['PUT /v1/key-change/propose/app/color?first=x', 400, /^Invalid first "x": /],
  [`PUT /v1/key-change/propose/app/color?${here}&for=x`, 400, /^Invalid for "x": /],
  ['PUT /v1/key-change/approve/app/color', 404, 'Nothing waits for an approval: "app/color"'],
])('%s: %d', async (line, status, text) => {
  const answer = await ask(line, 'x');
  expect(answer.status).toBe(status);
  expect(textOf(answer)).toEqual(typeof text === 'string' ? text : expect.stringMatching(text));
});

test('after a withdrawal, a proposal is approved only by its ID', async () => {
  const value = JSON.stringify({ Kind: 'key-rules', Name: 'shop', Keys: 'shop/', NeedsApproval: true });
  harness.state.apply({ type: 'entry-set', kind: 'key-rules', name: 'shop', value });
  const idNow = async () => jsonOf<readonly { ID: string }[]>(await ask('GET /v1/key-changes?prefix=shop/'))[0]!.ID;
  const approve = async (query = '') => (await ask(`PUT /v1/key-change/approve/shop/pool${query}`)).status;
  await ask('PUT /v1/key-change/propose/shop/pool', '6');
  const reviewed = await idNow();
  await ask('PUT /v1/key-change/withdraw/shop/pool');
  await ask('PUT /v1/key-change/propose/shop/pool', '60000');
  expect([await approve(), await approve(`?id=${reviewed}`), await approve(`?id=${await idNow()}`)]).toEqual([
    409, 409, 200,
  ]);
  await ask('PUT /v1/key-change/propose/shop/pool', '7');
  expect([await approve(), textOf(await ask('GET /v1/kv/shop/pool?raw'))]).toEqual([200, '7']);
});
