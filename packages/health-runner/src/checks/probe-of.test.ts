import { globSync } from 'node:fs';
import { dirname } from 'node:path';
import { checkDefinitionSchema } from '@tribune/http-api';
import { checkDefinitionFromJson, externalDefinitionFrom, probesLocally } from '@tribune/model';
import { check } from '../testing/runner-fixture';
import { timeoutMsOf } from './probe';
import { connects, kindOf, outputBytesMaxOf, probeOf } from './probe-of';

test.each([
  [1, 1],
  [1_500_000_500, 1501],
  [3600e9 * 10_000, 24 * 86_400_000],
  [0, 10_000],
])('a timeout of %d ns is %d ms', (ns, ms) => {
  expect(timeoutMsOf(ns)).toBe(ms);
});

const FIELDS = {
  http: { HTTP: 'http://x' },
  tcp: { TCP: 'x:1' },
  udp: { UDP: 'x:1' },
  grpc: { GRPC: 'x:1' },
  h2ping: { H2PING: 'x:1' },
  script: { ScriptArgs: ['true'] },
  docker: { ScriptArgs: ['true'], DockerContainerID: 'x' },
  os_service: { OSService: 'x' },
};
const LIMITS = { outputBytesMax: 4096, dockerHost: 'unix:///x' };
const parsed = (fields) => checkDefinitionFromJson({ Name: 'a', ...fields });

test('each kind of check with a probe has its row in FIELDS of this file', () => {
  // Only servers send pings, to external nodes.
  const kinds = globSync('*/*-probe.ts', { cwd: __dirname }).map((path) => dirname(path).replaceAll('-', '_'));
  expect([...Object.keys(FIELDS), 'ping'].sort()).toEqual(kinds.sort());
});

describe.each(Object.entries(FIELDS))('a check of the kind %s', (kind, fields) => {
  test('has its field in check-definition.ts of http-api, and in check-rules.ts of model', () => {
    expect(parsed({ ...fields, Interval: '1s' }).problems).toEqual([]);
    expect(parsed(fields).problems).toMatchObject([{ field: 'Interval' }]);
  });

  test("has its field in the catalog's definition, in records/check.ts of http-api", () =>
    expect(Object.keys(checkDefinitionSchema().properties)).toEqual(expect.arrayContaining(Object.keys(fields))));

  test('has its name and its probe in probe-of.ts', () => {
    const { definition } = parsed({ ...fields, Interval: '1s' });
    expect(kindOf(definition)).toBe(kind);
    expect(probeOf(definition, LIMITS)).toBeDefined();
  });

  test('is either refused in external-check.ts, or servers run it behind the address guard', () => {
    const external = externalDefinitionFrom(fields);
    expect(typeof external).toBe(probesLocally(parsed(fields).definition) ? 'string' : 'object');
    const isGuarded = probeOf(parsed(fields).definition, { ...LIMITS, guard: () => [] }) !== undefined;
    expect([isGuarded, connects(parsed(fields).definition)]).toEqual(Array(2).fill(typeof external === 'object'));
  });
});

test.each([
  ['ttl', { ttlNs: 1 }],
  ['alias', { aliasService: 'x' }],
])('%s is recognized by its field, and has no probe', (kind, given) => {
  expect([kindOf(check(given)), probeOf(check(given), LIMITS)]).toEqual([kind, undefined]);
});

test('a check can have a lower output limit than the agent, not a higher one', () => {
  expect([0, 100, 9999].map((outputMaxSize) => outputBytesMaxOf(check({ outputMaxSize }), 4096))).toEqual([
    4096, 100, 4096,
  ]);
});
