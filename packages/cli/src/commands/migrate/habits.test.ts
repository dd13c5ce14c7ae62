import { ACL_KINDS } from '@tribune/acl';
import type { Command } from '@tribune/state-store';
import { aCheck, aNode, aService, harness } from '@tribune/state-store/testing';
import { habitsIn } from './habits';

const entry = (kind: string, name: string, fields: object) => ({
  type: 'entry-set',
  kind,
  name,
  value: JSON.stringify({ Kind: kind, Name: name, ...fields }),
});
const policy = (word: string) => entry(ACL_KINDS.policy, 'ops', { Rules: `operator = "${word}"` });
const router = (HTTP: object) =>
  entry('service-router', 'web', { Routes: [{ Match: { HTTP }, Destination: { PrefixRewrite: '/' } }] });
const resolver = (Filter: string) => entry('service-resolver', 'web', { Subsets: { v2: { Filter } } });
const intention = (HTTP: object) =>
  entry('service-intentions', 'web', { Sources: [{ Name: 'a', Permissions: [{ Action: 'deny', HTTP }] }] });
const route = (Value: string) =>
  entry('http-route', 'door', { Rules: [{ Matches: [{ Path: { Match: 'prefix', Value } }] }] });
const instance = (fields: object, check: object = {}) => ({
  type: 'register',
  skipNodeUpdate: false,
  node: aNode({ node: 'n1' }),
  service: aService({ id: 'web', service: 'web', ...fields }),
  checks: [aCheck({ node: 'n1', checkId: 'c', ...check })],
});
const proxy = (id: string, Config: object = {}) =>
  instance({ id, kind: 'connect-proxy', proxy: { DestinationServiceName: 'api', Config } });
const proxies = (length: number) => Array.from({ length }, (_, at) => proxy(`proxy-${at}`));

function warningsAfter(commands: readonly object[]): readonly string[] {
  const state = harness();
  for (const command of commands) state.apply(command as Command);
  return habitsIn(state.tables);
}

test.each([
  [/mesh:write.*: web$/, [policy('read'), proxy('web', { envoy_local_cluster_json: '{}' })]],
  [/grpc_max_conns_per_client: n1$/, proxies(101)],
  [/capitals.*: ops$/, [policy('Deny')]],
  [/rewrite.*: web$/, [router({ PathExact: '/a' })]],
  [/subset.*: web$/, [resolver('"env" in Service.Meta and Service.Meta.version matches "^2"')]],
  [/%2F.*: web, door$/, [intention({ PathPrefix: '/admin' }), route('/public')]],
  [/inverted.*: web$/, [intention({ Header: [{ Name: 'a', Exact: 'b', Invert: true }] })]],
  [/masked.*: c$/, [instance({}, { definition: { HTTP: 'http://db/', Header: { Authorization: ['Basic abc'] } } })]],
  [/alias.*: c$/, [instance({}, { type: 'alias', output: 'No checks found.' })]],
  [/maintenance: c$/, [instance({}, { type: 'maintenance', serviceId: 'web' })]],
])('warns of %s', (warning, commands) => {
  expect(warningsAfter(commands)).toEqual([expect.stringMatching(warning)]);
});

test('similar objects that keep working get no warning', () => {
  expect(
    warningsAfter([
      policy('deny'),
      router({ PathPrefix: '/a' }),
      resolver('v in Service.Meta and Service.Meta.v matches `2`'),
      resolver('Service.Meta.v not matches `2`'),
      intention({ PathPrefix: '/', Header: [{ Name: 'a', Present: true, Invert: true }] }),
      route('/'),
      ...proxies(100),
    ]),
  ).toEqual([]);
});
