import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { serverTokenCommand } from '@tribune/acl';
import { startGuarded } from './harness/access';
import type { Harness } from './harness/agent-harness';
import { asking, jsonOf, textOf, type Ask } from './harness/ask';

type Json = Readonly<Record<string, unknown>>;
interface Token extends Json {
  readonly AccessorID: string;
  readonly SecretID: string;
  readonly Description: string;
}

const vector = (name: string): Buffer => readFileSync(join(__dirname, 'vectors', name));
/** What Consul answered when it saved the file. */
const answers = JSON.parse(vector('consul-acl.json').toString()) as Readonly<Record<string, Json | readonly Json[]>>;
const tokens = answers['acl/tokens'] as readonly Token[];
const described = (text: string): Token => tokens.find(({ Description }) => Description.startsWith(text))!;
const management = described('Bootstrap Token');

let harness: Harness;
let ask: Ask;
const as =
  ({ SecretID }: Token): Ask =>
  (line, body) =>
    ask(line, body, { 'X-Consul-Token': SecretID });

beforeEach(async () => {
  // Some of the tokens expire.
  const savedMs = Math.max(...tokens.map(({ CreateTime }) => Date.parse(CreateTime as string)));
  jest.spyOn(Date, 'now').mockReturnValue(savedMs + 1_000);
  harness = await startGuarded({ dev: false, connect: true });
  ask = asking(harness);
  harness.state.machine.skipTo(1_000);
  const first = jsonOf<Token>(await ask('PUT /v1/acl/bootstrap'));
  const restored = await as(first)('PUT /v1/snapshot', vector('consul-acl.archive'));
  expect([restored.status, textOf(restored)]).toEqual([200, '']);
  expect((await as(first)('GET /v1/acl/tokens')).status).toBe(403);
  // The leader's duties begin again.
  harness.state.apply(serverTokenCommand('the servers themselves'));
});
afterEach(async () => {
  jest.restoreAllMocks();
  await harness.stop();
});

/** Consul 1.22 does not count the days of certificates. */
const withoutDays = (answer: Json): Json =>
  JSON.parse(JSON.stringify(answer), (name, value: unknown) => (name === 'DaysRemaining' ? undefined : value)) as Json;

/** Built-in policies are written differently in each version. Lists are in the order of something that is not shown. */
function comparable(answer: Json | readonly Json[]): unknown {
  if (Array.isArray(answer)) {
    const texts = (answer as readonly Json[]).map((one) => JSON.stringify(comparable(one)));
    return texts.sort().map((text) => JSON.parse(text) as unknown);
  }
  const { Rules, Hash, ...rest } = answer as Json;
  const isBuiltin = String(rest['ID']).startsWith('00000000-');
  return isBuiltin ? rest : Object.fromEntries(Object.entries({ ...rest, Rules, Hash }).sort());
}

test('every answer about access control is the one that Consul gave', async () => {
  for (const [path, expected] of Object.entries(answers))
    expect([path, comparable(withoutDays(jsonOf(await as(management)(`GET /v1/${path}`))))]).toEqual([
      path,
      comparable(expected),
    ]);
});

test('the old secrets have the same rights', async () => {
  const developer = described('all');
  expect((await as(developer)('GET /v1/kv/app/a')).status).toBe(404);
  expect((await as(developer)('GET /v1/kv/other')).status).toBe(403);
  expect((await as(management)('GET /v1/kv/other')).status).toBe(404);
  const byLogin = tokens.find(({ AuthMethod }) => AuthMethod === 'work')!;
  expect(textOf(await as(byLogin)('POST /v1/acl/logout'))).toBe('true');
  expect((await as(byLogin)('GET /v1/acl/token/self')).status).toBe(403);
});

test('bootstrapping stays closed', async () => {
  const refused = await ask('PUT /v1/acl/bootstrap');
  expect([refused.status, textOf(refused)]).toEqual([
    403,
    expect.stringMatching(/no longer allowed \(reset index: \d+\)/),
  ]);
});
