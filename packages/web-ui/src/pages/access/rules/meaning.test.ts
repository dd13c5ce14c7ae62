import { parseRules } from '../../../../../lib/acl/src/rules/parse-rules';
import { decidedBy, meaningsOf } from './meaning';

const textsOf = (rules: string): readonly string[] => meaningsOf(parseRules(rules)).map(({ text }) => text);

test('rules as sentences, in the same order whatever order they are written in', () => {
  const rules = `
    operator = "read"
    key_prefix "secrets/" { policy = "deny" }
    key "shop/color" { policy = "list" }
    key_prefix "sho" { policy = "write" }
    service_prefix "" { policy = "read" intentions = "write" }`;
  expect(textsOf(rules)).toEqual([
    'Read all services',
    'Read and write intentions for all services',
    'No access to keys under secrets/',
    'Read and write keys that begin with sho',
    'Read and list the key shop/color',
    'Read servers, Raft and autopilot',
  ]);
});

test('of several rules for the same names, deny decides, then the one that allows most', () => {
  const rules = `key "a" { policy = "read" } key "a" { policy = "write" } node "n" { policy = "write" } node "n" { policy = "deny" }`;
  expect(textsOf(rules)).toEqual(['No access to the node n', 'Read and write the key a']);
});

test('each name is counted for the rule that decides about it', () => {
  const rules = parseRules(`service_prefix "" { policy = "read" } service_prefix "pay" { policy = "write" }
    service "payments" { policy = "deny" }`);
  const counts = decidedBy(rules, 'service', ['cart', 'payments', 'payments-db', 'web']);
  expect([...counts].map(([{ access }, count]) => [access, count])).toEqual([
    ['read', 2],
    ['deny', 1],
    ['write', 1],
  ]);
});

test('a rule in a block names its namespaces and partition, and does not replace the same rule outside', () => {
  const rules = `key_prefix "" { policy = "read" }
    partition "eu" { namespace_prefix "team-" { key_prefix "" { policy = "write" } } }`;
  const tenant = { partition: 'default', namespace: 'default' };
  expect(meaningsOf(parseRules(rules, { tenant })).map(({ text }) => text)).toEqual([
    'Read all keys',
    'Read and write all keys in namespaces that begin with team- in the partition eu',
  ]);
});
