import { AGENT_TOKENS } from '@tribune/protocol';
import { isFileOf, tokensFor } from '../shares';
import { clearanceOf, refusalOf } from './admission';

const configOf = (token, isEnabled = true) => ({
  nodeName: 'a',
  accessControl: { isEnabled },
  pieces: { here: ['raft-core'], token, gatewayToken: token && 'gateway' },
});
const hello = (kinds, more = {}) => ({ kinds, nodeName: '', isReplica: false, version: '0.6.0', ...more });

test.each([
  ['secret', true, 'secret', true, 'any'],
  ['secret', true, 'secret', false, 'dns-gateway'],
  ['secret', true, 'gateway', true, 'dns-gateway'],
  ['secret', false, '', true, 'none'],
  ['', true, '', true, 'none'],
  ['', false, '', true, 'none'],
])('with pieces.token %j and ACLs %j, the token %j and a server certificate %j admit %s', (...row) => {
  const [own, hasAcls, token, mayBeServer, clearance] = row;
  expect(clearanceOf(configOf(own, hasAcls), { token, mayBeServer, host: '' })).toBe(clearance);
});

test.each([
  [hello(['dns-gateway', 'gossip']), 'dns-gateway', 'denied'],
  [hello(['raft-core']), 'any', 'denied'],
  [hello(['constructor']), 'any', 'denied'],
  [hello(['health-runner'], { isReplica: true }), 'any', 'denied'],
  [hello(['health-runner'], { version: '0.5.1' }), 'any', 'denied'],
  [hello(['gossip']), 'any', 'standby'],
  [hello(['dns-gateway']), 'dns-gateway', undefined],
])('%j with the clearance %s is %s', (given, clearance, cause) => {
  expect(refusalOf(given, clearance, configOf('secret'), [hello(['gossip', 'dns-gateway'])])?.cause).toBe(cause);
});

test('a DNS gateway gets no token of the agent, and no component a file outside its share', () => {
  const all = Object.fromEntries(AGENT_TOKENS.map((name) => [name, name]));
  expect(tokensFor(['dns-gateway'], all)).toEqual({ default: 'default', dns: 'dns' });
  const paths = [
    'serf/local.keyring',
    'services/a',
    'node-id',
    'serf/..',
    'serf/../node-id',
    'serf/a\\..\\b',
    '/serf/a',
  ];
  const filesOf = (kind) => paths.filter((path) => isFileOf([kind], path));
  expect(['gossip', 'health-runner', 'dns-gateway'].map(filesOf)).toEqual([[paths[0]], [paths[1]], []]);
});
