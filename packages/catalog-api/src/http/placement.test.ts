import { reaches } from '@tribune/http-api';
import { Forward } from '@tribune/pipeline';
import { httpCall, testPipeline } from '../../test/http-call';

const SERVER = { reaches: (datacenter) => datacenter === 'dc2' };
const CLIENT_WITH_ACLS = { asksServers: true, permits: { areServed: true } };

function answers(settings, operation, query, headers) {
  const outcome = testPipeline(settings).run(httpCall(operation, query, () => 'this agent', { headers }));
  if (!(outcome instanceof Forward)) return outcome;
  return outcome.to === 'server' ? 'own servers' : outcome.datacenter;
}

test.each([
  ['PUT /v1/event/fire/{name}', '', 'this agent', 'this agent'],
  ['PUT /v1/event/fire/{name}', 'dc=dc2', 'dc2', 'own servers'],
  ['GET /v1/event/list', '', 'this agent', 'this agent'],
  ['GET /v1/operator/keyring', '', 'this agent', 'own servers'],
  ['DELETE /v1/operator/keyring', '', 'this agent', 'own servers'],
  ['GET /v1/kv/{key}', 'dc=dc2', 'dc2', 'own servers'],
  ['GET /v1/kv/{key}', 'dc=dc1', 'this agent', 'this agent'],
  ['GET /v1/agent/self', '', 'this agent', 'this agent'],
])('%s?%s is answered by whom it concerns, from servers and from client agents', (operation, query, server, client) => {
  expect(answers(SERVER, operation, query)).toBe(server);
  expect(answers(CLIENT_WITH_ACLS, operation, query)).toBe(client);
});

const WITH_DATACENTER = Object.keys(reaches).filter((name) => reaches[name].dc);

test.each(['dc', 'datacenter'])('no request for an unknown %s reaches its handler', (parameter) => {
  const { run } = testPipeline({ ...SERVER, tenancy: { hasTenants: true } });
  for (const name of WITH_DATACENTER.filter((one) => reaches[one].shared !== 'configuration'))
    expect(() => run(httpCall(name, `${parameter}=nowhere`, () => name))).toThrow('No path to datacenter');
});

test('a request is forwarded to at most one other datacenter', () => {
  expect(() => answers(SERVER, 'GET /v1/kv/{key}', 'dc=dc2', { 'x-tribune-datacenter': 'dc3' })).toThrow('No path');
});

test('a client agent with ACLs proposes a write only to servers that check the token, and only within its size limit', () => {
  const put = (settings, headers) => answers(settings, 'PUT /v1/kv/{key}', '', headers);
  expect(put(CLIENT_WITH_ACLS, { 'content-length': '10' })).toBe('this agent');
  expect(put(CLIENT_WITH_ACLS, { 'content-length': '600000' })).toBe('own servers');
  expect(put({ ...CLIENT_WITH_ACLS, permits: { areServed: false } }, {})).toBe('own servers');
});
