import { seededRandom } from '@tribune/platform';
import type { Finding } from '../src/http/areas/search/finding';
import { startHarness, type Harness } from './harness/agent-harness';
import { asking, jsonOf, textOf, type Ask } from './harness/ask';
import { tokensWith } from './harness/guarded-state';

const access = tokensWith({
  all: 'node_prefix "" { policy = "read" } service_prefix "" { policy = "read" } key_prefix "" { policy = "read" }',
  one: 'node_prefix "" { policy = "read" } service "pay-api" { policy = "read" } key_prefix "pay/" { policy = "read" }',
});

interface Page {
  readonly Results: readonly Finding[];
  readonly Cursor: string;
  readonly ResultsFilteredByACLs: boolean;
}

let harness: Harness;
let ask: Ask;
const search = async (query: string, token = 'all'): Promise<Page> =>
  jsonOf<Page>(await ask(`GET /v1/search?${query}`, undefined, { 'X-Consul-Token': token }));

beforeAll(async () => {
  harness = await startHarness({ dev: false }, undefined, access);
  ask = asking(harness);
  for (const [at, name] of ['pay-api', 'pay-db', 'pay-queue'].entries()) {
    const Service = {
      ID: `${name}-1`,
      Service: name,
      Address: `pay${at}.internal`,
      Port: 8_000 + at,
      Tags: ['v1'],
      Meta: { team: 'Payments' },
    };
    await ask('PUT /v1/catalog/register', {
      Node: `node-${name}`,
      Address: '10.9.8.7',
      NodeMeta: { rack: 'r7' },
      Service,
    });
  }
  await ask('PUT /v1/kv/pay/url', 'first\n  url = http://PAY.example/\nlast');
  await ask('PUT /v1/kv/other/key', 'nothing to pay');
  await ask('PUT /v1/kv/other/binary', Buffer.from([0x70, 0x61, 0x79, 0]));
  await ask('PUT /v1/kv/other/latin1', Buffer.from([0x70, 0x61, 0x79, 0xe4]));
});
afterAll(() => harness.stop());

test('finds things of all kinds, in any letter case, with the line and the place in it', async () => {
  const { Results, Cursor, ResultsFilteredByACLs } = await search('q=PAY');
  const place = (Field: string, Line: string, Start = 0) => ({ Field, Line, LineNumber: 1, Start, End: Start + 3 });
  const names = ['pay-api', 'pay-db', 'pay-queue'];
  expect(Results).toEqual([
    ...names.map((Service) => ({ Kind: 'service', Service, Matches: [place('Service', Service)] })),
    ...names.map((name) => ({ Kind: 'node', Node: `node-${name}`, Matches: [place('Node', `node-${name}`, 5)] })),
    ...names.map((Service, at) => ({
      ...{ Kind: 'instance', Node: `node-${Service}`, Service, ServiceID: `${Service}-1` },
      Matches: [place('Address', `pay${at}.internal`), place('Meta', 'team=Payments', 5)],
    })),
    { Kind: 'key', Key: 'other/key', Matches: [place('Value', 'nothing to pay', 11)] },
    {
      ...{ Kind: 'key', Key: 'pay/url' },
      Matches: [place('Key', 'pay/url'), { ...place('Value', '  url = http://PAY.example/', 15), LineNumber: 2 }],
    },
  ]);
  expect([Cursor, ResultsFilteredByACLs]).toEqual(['', false]);
});

test('finds the instance that has an address and port, as they stand in a log line', async () => {
  const { Results } = await search('q=pay1.internal:8001');
  expect(Results).toMatchObject([
    { Kind: 'instance', ServiceID: 'pay-db-1', Matches: [{ Line: 'pay1.internal:8001' }] },
  ]);
  expect((await search('q=pay1.internal:9')).Results).toEqual([]);
});

const namesIn = ({ Results }) =>
  Results.map(({ ServiceID, Service, Node, Key }) => ServiceID ?? Service ?? Node ?? Key);

describe('among many things with similar names', () => {
  beforeAll(async () => {
    for (const [at, number] of [70, 71, 7].entries())
      await ask('PUT /v1/catalog/register', {
        ...{ Node: `host-${at}`, Address: `10.1.0.${number}` },
        Service: { ID: `cart-${number}`, Service: 'cart', Address: `10.2.0.${number}`, Port: 80, Tags: [`t${at}`] },
      });
    await ask('PUT /v1/catalog/register', { Node: 'host', Address: '10.3.0.1', Service: { Service: 'a-cart' } });
    for (const key of ['a/zone', 'zone']) await ask(`PUT /v1/kv/${key}`, 'x');
    await ask('PUT /v1/kv/motto', 'one two three four five six seven eight  nine ten');
  });

  test.each([
    ['CART-7', ['cart-7', 'cart-70', 'cart-71']],
    ['cart', ['cart', 'a-cart']],
    ['10.2.0.7', ['cart-7', 'cart-70', 'cart-71']],
    ['10.1.0.7', ['host-2', 'host-0', 'host-1']],
    ['zone', ['zone', 'a/zone']],
  ])('the exact match of %s is the first, and pages have it once', async (q, expected) => {
    const found = [];
    let cursor = '';
    do {
      const page = await search(`exact-first&q=${q}&limit=1&cursor=${cursor}`);
      found.push(...namesIn(page));
      cursor = page.Cursor;
    } while (cursor !== '');
    expect(found).toEqual(expected);
  });

  test.each([
    ['cart host-1', ['cart-71']],
    ['t2 cart', ['cart', 'cart-7']],
    ['t2 host-1', []],
    ['art cart', ['cart', 'a-cart']],
    ['nothing other/', ['other/key']],
    ['one two three four five six seven eight  nine ten ', ['motto']],
  ])('the words %s are all in each result', async (q, expected) =>
    expect(namesIn(await search(`exact-first&words&q=${encodeURIComponent(q)}`))).toEqual(expected),
  );
});

test('looks only where it is asked to', async () => {
  const kinds = async (query: string) =>
    (await search(query)).Results.map(({ Kind, Matches }) => `${Kind} ${Matches.map(({ Field }) => Field)}`);
  expect(new Set(await kinds('q=pay&in=services'))).toEqual(new Set(['service Service', 'instance Address']));
  expect(await kinds('q=pay&in=keys')).toEqual(['key Key']);
  expect(await kinds('q=pay&in=values')).toEqual(['key Value', 'key Value']);
  expect(new Set(await kinds('q=r7&in=metadata,nodes'))).toEqual(new Set(['node Meta']));
  expect(await kinds('q=V1&in=services')).toEqual(['service Tag', 'service Tag', 'service Tag']);
});

test('a token that may read one service of three finds nothing of the others', async () => {
  const { Results, ResultsFilteredByACLs } = await search('q=pay', 'one');
  const found = Results.map((result) => [
    result.Kind,
    'Service' in result ? result.Service : 'Key' in result ? result.Key : '',
  ]);
  expect(found).toEqual([
    ['service', 'pay-api'],
    ['node', ''],
    ['node', ''],
    ['node', ''],
    ['instance', 'pay-api'],
    ['key', 'pay/url'],
  ]);
  expect(ResultsFilteredByACLs).toBe(true);
  expect(await search('q=pay', 'nobody')).toEqual({ Results: [], Cursor: '', ResultsFilteredByACLs: true });
});

test('pages have every match once, in any size', async () => {
  const random = seededRandom(7);
  const words = ['Kiwi', 'plum', 'KIWI\nfig', 'fig', 'İkiwi', '\u{1f95d}kiwi'];
  const expected: string[] = [];
  for (let at = 0; at < 150; at++) {
    const key = `fruit/${random.integer(1_000_000)}/${at}${random.integer(3) === 0 ? '-kiwi' : ''}`;
    const value = words[random.integer(words.length)]!;
    await ask(`PUT /v1/kv/${key}`, value);
    if (`${key} ${value}`.toLowerCase().includes('kiwi')) expected.push(key);
  }
  for (const limit of [1, 7, 1000]) {
    const found: string[] = [];
    let cursor = '';
    do {
      const { Results, Cursor } = await search(`q=kiwi&limit=${limit}&cursor=${cursor}`);
      expect(Results.length).toBeLessThanOrEqual(limit);
      found.push(...Results.map((result) => ('Key' in result ? result.Key : '')));
      cursor = Cursor;
    } while (cursor !== '');
    expect(found).toEqual(expected.sort());
  }
});

test('of a long line, the part around the match is shown', async () => {
  await ask('PUT /v1/kv/long', `${'\u{1f600}'.repeat(70_000)}needle${'y'.repeat(70_000)}`);
  const [
    {
      Matches: [match],
    },
  ] = (await search('q=needle&in=values')).Results as [Finding];
  const { Line, Start, End } = match!;
  expect(Line.length).toBeLessThan(250);
  expect([...Line].slice(Start, End).join('')).toBe('needle');
  expect(Buffer.from(Line).toString()).toBe(Line);
});

const forged = (value: unknown): string => Buffer.from(JSON.stringify(value)).toString('base64url');
const FORGED = [7, ['keys'], ['keys', 1], ['__proto__', 'a'], ['nodes', 'a', 'b']].map(forged);

test.each([
  ['', 'q: the text to look for is missing'],
  ['q=', 'q: the text to look for is missing'],
  [`q=${'x'.repeat(10_240)}`, 'q: longer than 128 characters'],
  ['q=%20&words', 'q: the text to look for is missing'],
  ['q=a%ff', 'q: not valid UTF-8'],
  ['q=a%0Ab', 'q: must be within one line'],
  ['q=a&limit=-1', 'limit: not a number from 1 to 1000'],
  ['q=a&limit=1e3', 'limit: not a number from 1 to 1000'],
  ['q=a&in=keys,secrets', 'in: "secrets" is none of keys, values, services, nodes, metadata, outputs'],
  ...['x', '%00', ...FORGED].map((cursor): [string, string] => [
    `q=a&cursor=${cursor}`,
    'cursor: it must be the Cursor of an earlier answer, unchanged',
  ]),
])('%.60s is refused, and the answer names the field', async (query, message) => {
  const answer = await ask(`GET /v1/search?${query}`, undefined, { 'X-Consul-Token': 'all' });
  expect([answer.status, textOf(answer)]).toEqual([400, message]);
});
