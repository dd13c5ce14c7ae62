import { gossipTags } from '../gossip-tags';
import { parseFlags } from '../load/flags';
import { loadConfig } from '../load-config';

const machine = { hostName: () => 'host-1', interfaces: () => [] };
const load = (hcl) => loadConfig(parseFlags(['-data-dir=/d', '-bind=10.0.0.1', '-hcl', hcl]), machine);

afterEach(() => delete process.env.TRIBUNE_TENANCY);

test('only an agent outside the default partition has the gossip tag', () => {
  const tagOf = (hcl) => gossipTags(load(hcl), 'id').ap;
  expect(['partition = "Shop"', 'partition = "default"', ''].map(tagOf)).toEqual(['shop', undefined, undefined]);
});

test.each([
  ['partition = "shop" segment = "alpha"', 'cannot be combined with segment'],
  ['partition = "a_b"', 'must consist of letters, digits and inner hyphens, got "a_b"'],
])('%s is refused', (hcl, problem) => expect(() => load(hcl)).toThrow(problem));

test('a server with a partition starts in the default one, and warns', () => {
  const { partition, warnings } = load('partition = "shop" server = true');
  expect([partition, warnings.join()]).toEqual(['default', expect.stringContaining('partition has no effect here')]);
});

test('the key or the variable enables tenancy, and the key warns where it has no effect', () => {
  const key = 'tenancy { enabled = true }';
  const warns = (hcl) => load(hcl).warnings.some((text) => text.includes('tenancy.enabled has no effect'));
  expect([`${key} server = true`, key, `${key} server = true primary_datacenter = "dc0"`].map(warns)).toEqual([
    false,
    true,
    true,
  ]);
  expect([load(`${key} server = true`).enablesTenancy, load('server = true').enablesTenancy]).toEqual([true, false]);
  process.env.TRIBUNE_TENANCY = '1';
  expect(load('server = true').enablesTenancy).toBe(true);
});

test('prefer_namespace warns unless the configuration shows that namespaces are enabled', () => {
  const warns = (hcl) =>
    load(`dns_config { prefer_namespace = true } ${hcl}`).warnings.some((text) => text.includes('prefer_namespace'));
  expect(['', 'server = true tenancy { enabled = true }', 'partition = "eu"'].map(warns)).toEqual([true, false, false]);
});
