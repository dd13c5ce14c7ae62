import { instanceRecord, selectorsOf, serviceHealthRecord, serviceNodeRecord } from '@tribune/http-api';
import { compileFilter, TextTooLong } from './filter';

const row = {
  Node: 'f1',
  ServiceTags: ['t1', 't2'],
  ServicePort: 10,
  ServiceEnableTagOverride: false,
  ServiceMeta: { m: 'v', 'with-dash': 'y' },
  ServiceProxy: { MeshGateway: {}, Expose: {}, Upstreams: [{ DestinationName: 'db', LocalBindPort: 1 }] },
  TaggedAddresses: null,
};

test.each([
  ['Node == f1', true],
  ['Node != "f1"', false],
  ['ServicePort == 10 and not (Node == f2)', true],
  ['t1 in ServiceTags', true],
  ['ServiceTags contains "t3"', false],
  ['ServiceTags is not empty', true],
  ['TaggedAddresses is empty', true],
  ['TaggedAddresses.lan == x', false],
  ['TaggedAddresses.lan != x', true],
  ['ServiceMeta["with-dash"] == y', true],
  ['Node matches "^f[0-9]+$"', true],
  ['"1" in Node', true],
  ['ServiceProxy.Upstreams.DestinationName == db', true],
  ['ServiceProxy.Upstreams.LocalBindPort != 1', false],
  ['ServiceProxy.DestinationServiceName == ""', true],
  ['ServiceEnableTagOverride == F', true],
  ['ServiceMeta.version matches "^1"', false],
  ['ServiceMeta.version not matches "^1"', true],
])('%s: %s', (text, wanted) => {
  expect(compileFilter(text, selectorsOf(serviceNodeRecord))(row)).toBe(wanted);
});

test('an omitted member has its zero value', () => {
  expect(compileFilter('Kind == "" and Kind not matches "x"', selectorsOf(instanceRecord))({ Kind: undefined })).toBe(
    true,
  );
});

test('a list of structs matches when one element does', () => {
  const health = { Node: {}, Service: {}, Checks: [{ Status: 'passing' }, { Status: 'critical' }] };
  expect(compileFilter('Checks.Status == critical', selectorsOf(serviceHealthRecord))(health)).toBe(true);
  expect(compileFilter('Checks.Status == warning', selectorsOf(serviceHealthRecord))(health)).toBe(false);
});

test.each([
  ['Bogus == 1', 'Selector "Bogus" is not valid'],
  ['ServiceProxy.Config.x == 1', 'Selector "ServiceProxy.Config" is not valid'],
  ['ServiceTags == x', 'Invalid match operator "Equal" for selector "ServiceTags"'],
  [
    'ServicePort == abc',
    'Failed to coerce value "abc" for selector "ServicePort": strconv.ParseInt: parsing "abc": invalid syntax',
  ],
  ['Node matches "["', 'Failed to compile regular expression "[": error parsing regexp: missing closing ]: `[`'],
])('%s is invalid', (text, problem) => {
  expect(() => compileFilter(text, selectorsOf(serviceNodeRecord))).toThrow(
    `Failed to create boolean expression evaluator: ${problem}`,
  );
});

test('a pattern with which backtracking would never end gives a result', () => {
  expect(compileFilter('Node matches "(a*)*b"', selectorsOf(serviceNodeRecord))({ Node: 'a'.repeat(5_000) })).toBe(
    false,
  );
});

test('throws for a text over the length limit', () => {
  const test = compileFilter('Node contains "a"', selectorsOf(serviceNodeRecord), 10);
  expect(test({ Node: 'banana' })).toBe(true);
  expect(() => test({ Node: 'b'.repeat(11) })).toThrow(TextTooLong);
});
