import type { PeerMessage } from '@tribune/protocol';
import { PeerSession, type OwnResource, type Role, type SentMessage } from './session';

const ID = '5b5641b9-371c-7fb1-8757-12c10d62f30f';
const DIALER: Role = { kind: 'dialer', peerId: ID, secret: 's', datacenter: 'dc2' };
const ACCEPTOR: Role = { kind: 'acceptor' };
const URL = 'type.googleapis.com/hashicorp.consul.internal.';
const urlOf = (type: string): string => `${URL}${type.startsWith('Peering') ? 'peering' : 'peerstream'}.${type}`;
const typeOf = (url: string): string => url.replace(/.*\./, '');

/** A message as one line of a transcript: `ask TYPE`, `ack NONCE TYPE`, `nack NONCE TYPE: REASON`, `send NONCE TYPE ID BASE64`. */
function textOf({ open, request, response, terminated, heartbeat }: SentMessage): string {
  if (open) return `open ${open.PeerID} ${open.StreamSecretID} ${open.Remote!.Datacenter}`;
  if (response) {
    const { Nonce, ResourceURL, ResourceID, Resource, operation } = response;
    expect([Resource!.type_url, operation]).toEqual([ResourceURL, 'OPERATION_UPSERT']);
    return `send ${Nonce} ${typeOf(ResourceURL)} ${ResourceID} ${Buffer.from(Resource!.value).toString('base64')}`.trim();
  }
  if (!request) return terminated ? 'terminated' : heartbeat ? 'heartbeat' : 'nothing';
  const { PeerID, ResponseNonce, ResourceURL, Error } = request;
  if (ResponseNonce === '') return `ask ${typeOf(ResourceURL)}${PeerID ? ` ${PeerID}` : ''}`;
  return `${Error ? 'nack' : 'ack'} ${ResponseNonce} ${typeOf(ResourceURL)}${Error ? `: ${Error.message}` : ''}`;
}

function messageOf(text: string): PeerMessage {
  const [verb, ...rest] = text.split(' ');
  const request = (type: string, nonce: string, error?: string) => ({
    request: {
      PeerID: '',
      ResponseNonce: nonce,
      ResourceURL: urlOf(type),
      Error: error ? { code: 13, message: error } : null,
    },
  });
  const [first = '', second = '', id = '', value = ''] = rest;
  const messages: Record<string, () => object> = {
    ask: () => request(first, ''),
    ack: () => request(second, first),
    nack: () => request(second.replace(':', ''), first, rest.slice(2).join(' ')),
    send: () => ({
      response: {
        ...{ Nonce: first, ResourceURL: urlOf(second), ResourceID: id, operation: 'OPERATION_UPSERT' },
        // An empty value is no field on the wire.
        Resource: { type_url: urlOf(second), value: Buffer.from(value, 'base64') },
      },
    }),
    terminated: () => ({ terminated: {} }),
    heartbeat: () => ({ heartbeat: {} }),
  };
  return messages[verb!]!() as PeerMessage;
}

const texts = (messages: readonly SentMessage[] = []): readonly string[] => messages.map(textOf);
const own = (type: OwnResource['type'], id: string, value = ''): OwnResource => ({
  type,
  id,
  value: Buffer.from(value),
});

/** Recorded from Consul 1.22.7: everything that one side says to a client of its stream, and what the session answers. */
const RECORDED = [
  'ask ExportedService',
  'ask ExportedServiceList',
  'ask PeeringTrustBundle',
  'send 00000001 PeeringServerAddresses server-addrs Cg4xMjcuMC4wLjI6ODUwMw==',
  'send 00000002 ExportedServiceList exported-service-list CgRub25lCgN3ZWI=',
  'send 00000003 ExportedService none',
  'send 00000004 ExportedService web-sidecar-proxy',
  'send 00000005 ExportedServiceList exported-service-list',
];

test('a dialer opens the stream and asks for everything, with the id that the acceptor knows', () => {
  expect(texts(new PeerSession(DIALER, 0).begin())).toEqual([
    `open ${ID} s dc2`,
    `ask PeeringTrustBundle ${ID}`,
    `ask PeeringServerAddresses ${ID}`,
    `ask ExportedService ${ID}`,
    `ask ExportedServiceList ${ID}`,
  ]);
});

test('an acceptor does not ask for addresses, as it never connects', () => {
  expect(texts(new PeerSession(ACCEPTOR, 0).begin())).toEqual([
    'ask PeeringTrustBundle',
    'ask ExportedService',
    'ask ExportedServiceList',
  ]);
});

test('each resource of Consul is answered with its nonce, also one without a value', () => {
  const session = new PeerSession(DIALER, 0);
  const answers = RECORDED.flatMap((line) => {
    const { resource, violation, refusal } = session.hear(messageOf(line), 0);
    expect({ violation, refusal }).toEqual({ violation: undefined, refusal: undefined });
    return resource ? [`${resource.id} ${resource.value.length}: ${textOf(session.answer(resource))}`] : [];
  });
  expect(answers).toEqual([
    'server-addrs 16: ack 00000001 PeeringServerAddresses',
    'exported-service-list 11: ack 00000002 ExportedServiceList',
    'none 0: ack 00000003 ExportedService',
    'web-sidecar-proxy 0: ack 00000004 ExportedService',
    'exported-service-list 0: ack 00000005 ExportedServiceList',
  ]);
});

test('resources are sent when they are asked for, and again only after a change', () => {
  const session = new PeerSession(ACCEPTOR, 0);
  const list = own('ExportedServiceList', 'exported-service-list', 'web');
  expect(session.export([own('ExportedService', 'web', '1'), list])).toEqual([]);
  const hear = (line: string): readonly string[] => texts(session.hear(messageOf(line), 0).answers);
  expect(hear('ask ExportedService')).toEqual(['send 00000001 ExportedService web MQ==']);
  expect(hear('ask ExportedServiceList')).toEqual(['send 00000002 ExportedServiceList exported-service-list d2Vi']);
  expect(texts(session.export([own('ExportedService', 'web', '1'), list]))).toEqual([]);
  expect(texts(session.export([own('ExportedService', 'web', '2'), list]))).toEqual([
    'send 00000003 ExportedService web Mg==',
  ]);
  // The other side forgets what is not in the list. If it comes back, it is sent again.
  session.export([own('ExportedServiceList', 'exported-service-list')]);
  expect(texts(session.export([own('ExportedService', 'web', '2'), list]))).toHaveLength(2);
});

test('a resource that the other side cannot store is told, and not repeated', () => {
  const session = new PeerSession(ACCEPTOR, 0);
  session.export([own('ExportedService', 'web')]);
  session.hear(messageOf('ask ExportedService'), 0);
  const heard = session.hear(messageOf('nack 00000001 ExportedService: Bad node ID'), 0);
  expect(heard).toEqual({ refusal: 'ExportedService: Bad node ID' });
});

test('types that a later version may have are ignored', () => {
  const session = new PeerSession(ACCEPTOR, 0);
  expect(session.hear(messageOf('ask SamenessGroups'), 0)).toEqual({});
  expect(session.hear(messageOf('send 00000001 SamenessGroups all'), 0)).toEqual({});
});

test.each([
  ['ack 00000001 ExportedService', 'ExportedService is answered, but nobody has asked for it'],
  ['send  ExportedService web', 'ExportedService has no nonce'],
])('the stream ends after %j', (line, violation) => {
  expect(new PeerSession(ACCEPTOR, 0).hear(messageOf(line), 0)).toEqual({ violation });
});

test('the news that a peering was deleted ends it', () => {
  expect(new PeerSession(DIALER, 0).hear(messageOf('terminated'), 0)).toEqual({ isTerminated: true });
});

test('both sides send a heartbeat every 15 seconds, and nothing else counts as a sign of life', () => {
  const session = new PeerSession(DIALER, 0);
  expect(session.tick(14_999)).toEqual({ sent: [], isSilent: false });
  expect(texts(session.tick(15_000).sent)).toEqual(['heartbeat']);
  session.hear(messageOf('heartbeat'), 20_000);
  session.hear(messageOf('ask ExportedService'), 100_000);
  expect(session.tick(139_999).isSilent).toBe(false);
  expect(session.tick(140_000).isSilent).toBe(true);
});
