import { Shop } from './harness/shop';

/** Each is on a line of its own. */
const RULES = {
  keys: 'key_prefix "secrets/" { policy = "deny" }',
  payments: 'service "payments" { policy = "deny" }',
  node: 'node "worker-05" { policy = "deny" }',
  operator: 'operator = "deny"',
  peering: 'peering = "deny"',
  acl: 'acl = "deny"',
} as const;
const READS = [
  'key_prefix "" { policy = "read" }',
  'service_prefix "" { policy = "read" }',
  'node_prefix "" { policy = "read" }',
];

const PAGES: readonly (readonly [path: string, rule: keyof typeof RULES, text: string])[] = [
  ['kv/secrets/payments/', 'keys', 'api-key'],
  ['kv/secrets/payments/api-key/edit', 'keys', 'not a real one'],
  ['services/payments/instances', 'payments', 'payments-5'],
  ['nodes/worker-05', 'node', 'What runs here'],
  ['raft', 'operator', 'Last entry'],
  ['peers', 'peering', 'No peers yet'],
  ['access/policies', 'acl', 'pipeline'],
];

let shop: Shop;
let secret: string;
let id: string;

const write = (rules: Readonly<Record<string, string>>): Promise<{ readonly ID: string }> =>
  shop.call(`PUT /v1/acl/policy${id === undefined ? '' : `/${id}`}`, {
    ...{ Name: 'limited', Rules: [...READS, ...Object.values(rules)].join('\n') },
  });

beforeAll(async () => {
  shop = await Shop.open();
  ({ ID: id } = await write(RULES));
  const body = { Policies: [{ ID: id }] };
  ({ SecretID: secret } = await shop.call<{ SecretID: string }>('PUT /v1/acl/token', body));
});
afterAll(() => shop.close());

test.each(PAGES)(
  '%s names the line that refuses it; when somebody changes that line, it opens',
  async (path, rule, text) => {
    await write(RULES);
    const page = await shop.tab(path, secret);
    const line = READS.length + Object.keys(RULES).indexOf(rule) + 1;
    await page.getByText(`Line ${line} of the policy limited decides.`).first().waitFor();
    await page.locator('pre', { hasText: RULES[rule] }).first().waitFor();
    expect(await page.locator('main').getByText(text).count()).toBe(0);
    await write({ ...RULES, [rule]: RULES[rule].replace('deny', 'read') });
    await page.locator('main').getByText(text).first().waitFor();
    expect(shop.errors).toEqual([]);
  },
);

test('a history says that it ends where the permissions of the token begin', async () => {
  for (const key of ['past/changed', 'past/deleted'])
    for (const value of ['first', 'second']) await shop.call(`PUT /v1/kv/${key}`, value);
  await shop.call('DELETE /v1/kv/past/deleted');
  const late = await shop.call<{ SecretID: string }>('PUT /v1/acl/token', { Policies: [{ ID: id }] });
  await shop.call('PUT /v1/kv/past/new', 'first');
  for (const key of ['changed', 'deleted']) {
    const page = await shop.tab(`kv/past/${key}/edit`, late.SecretID);
    await page.getByText('Older versions are left out.').waitFor();
  }
  const page = await shop.tab('kv/past/new/edit', late.SecretID);
  await page.getByText('current, created').waitFor();
  expect(await page.getByText('Older versions are left out.').count()).toBe(0);
  expect(shop.errors).toEqual([]);
});
