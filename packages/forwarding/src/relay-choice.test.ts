import type { IncomingMessage } from 'node:http';
import { reaches, type OperationName } from '@tribune/http-api';
import { Query } from '@tribune/platform/http';
import { RelayChoice, type Relays } from './relay-choice';
import type { RequestRelay } from './request-relay';

const to = (name: string) => name as unknown as RequestRelay;
const SERVER: Relays = { relayTo: (datacenter) => (datacenter === 'dc2' ? to('dc2') : undefined) };
const CLIENT: Relays = { gateway: to('own servers'), relayTo: () => to('own servers') };
const CLIENT_WITH_ACCESS_CONTROL: Relays = { relay: () => to('own servers'), relayTo: () => undefined };

const answers = (relays: Relays, operation: string, url: string): unknown => {
  const choice = new RelayChoice({ datacenter: 'dc1', translatesWanAddresses: false }, relays);
  const method = operation.split(' ')[0];
  const reach = reaches[operation as OperationName];
  const request = { method, url, headers: {} } as IncomingMessage;
  return choice.of(reach, Query.parse(url.split('?')[1] ?? '')!, request)?.to ?? 'this agent';
};

test.each([
  ['PUT /v1/event/fire/{name}', '', 'this agent', 'this agent'],
  ['PUT /v1/event/fire/{name}', '?dc=dc2', 'dc2', 'own servers'],
  ['GET /v1/event/list', '', 'this agent', 'this agent'],
  ['GET /v1/operator/keyring', '', 'this agent', 'own servers'],
  ['DELETE /v1/operator/keyring', '', 'this agent', 'own servers'],
  ['GET /v1/kv/{key}', '?dc=dc2', 'dc2', 'own servers'],
  ['GET /v1/agent/self', '', 'this agent', 'this agent'],
])('%s%s is answered by whom it concerns, from servers and from client agents', (operation, query, server, client) => {
  expect(answers(SERVER, operation, query)).toBe(server);
  expect(answers(CLIENT, operation, query)).toBe(client);
  expect(answers(CLIENT_WITH_ACCESS_CONTROL, operation, query)).toBe(client);
});
