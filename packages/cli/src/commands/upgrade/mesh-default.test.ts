import { harness } from '@tribune/state-store/testing';
import { newDenials, possibleDenials } from './mesh-default';

const agent = (nodeName: string, defaultPolicy: string, defaultIntentionPolicy?: string): object => ({
  agent: { nodeName, isServer: nodeName === 'server', defaultIntentionPolicy, accessControl: { defaultPolicy } },
});
const ACLS = { defaultPolicy: 'deny' };
const PROXY = { kind: 'connect-proxy', proxy: { DestinationServiceName: 'api' } };

function meshOf(running: object, instance: object = PROXY, version = '0.4.0') {
  const state = harness();
  state.register('client', { service: { id: 'p', service: 'p', ...instance } });
  const versions = new Map(['server', 'client'].map((name) => [name, version]));
  return { state, running: { datacenter: 'dc1', versions, ...running }, tables: state.tables, config: undefined };
}

test.each<[RegExp, object, object?]>([
  [/server has acl.default_policy = "deny", the proxies of dc1/, agent('server', 'deny')],
  [/client has default_intention_policy = "deny", its proxies/, agent('client', 'allow', 'deny')],
  [/client has acl.default_policy/, { ...ACLS, ...agent('client', 'deny'), isUnnamedCallAllowed: true }],
  [/The proxies of client will refuse/, { ...ACLS, ...agent('server', 'deny', 'allow') }],
  [/native services of client/, agent('server', 'allow', 'deny'), { connectNative: true }],
])('it finds %s, but only in a mesh that has yet to get the change', (finding, running, instance = PROXY) => {
  expect(newDenials(meshOf(running, instance))).toEqual([expect.stringMatching(finding)]);
  expect([newDenials(meshOf(running, {})), newDenials(meshOf(running, instance, '0.5.0'))]).toEqual([[], []]);
});

test.each([
  { ...ACLS, ...agent('server', 'deny') },
  { ...ACLS, ...agent('client', 'deny'), isUnnamedCallAllowed: false },
  { ...ACLS, ...agent('client', 'deny', 'allow'), isUnnamedCallAllowed: true },
])('it says nothing where the default stays: %j', (running) => {
  expect([newDenials(meshOf(running)), possibleDenials(meshOf(running))]).toEqual([[], []]);
});

test('it names the agents with proxies whose settings it cannot see', () => {
  expect(possibleDenials(meshOf(agent('server', 'allow')))).toEqual([expect.stringContaining('check on client, too')]);
});

test('an intention for all calls leaves nothing to the default', () => {
  const mesh = meshOf(agent('server', 'deny'));
  const value = JSON.stringify({ Sources: [{ Name: '*', Action: 'allow' }] });
  mesh.state.apply({ type: 'entry-set', kind: 'service-intentions', name: '*', value });
  expect(newDenials(mesh)).toEqual([]);
});
