import { parseRules } from '../../../../../lib/acl/src/rules/parse-rules';
import { lacksNodes, unknownKinds } from './warnings';

test.each([
  ['servic "orders" { policy = "raed" }', ['servic']],
  ['{ "servic": { "orders": { "policy": "read" } }, "acl": "read" }', ['servic']],
  ['service_prefix "" { policy = "read" } operator = "read" namespace "a" { acl = "read" }', []],
])('%s: %j is no kind of rule', (text, kinds) => expect(unknownKinds(text)).toEqual(kinds));

test.each([
  ['service "web" { policy = "read" }', true],
  ['service "web" { policy = "read" } node "n" { policy = "read" }', false],
  ['service "web" { policy = "deny" }', false],
  ['key "web" { policy = "read" }', false],
])('%s shows no instance: %s', (text, expected) => expect(lacksNodes(parseRules(text))).toBe(expected));
