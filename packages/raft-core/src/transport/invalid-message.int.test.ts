import { silentLogger, systemClock } from '@tribune/platform';
import { GrpcServer } from '@tribune/protocol';
import { eventually } from '@tribune/testkit';
import type { Message } from '../core/message';
import { GrpcPeerTransport } from './grpc-peer-transport';

const addresses = new Map<string, string>();
const stops: (() => Promise<void>)[] = [];
afterAll(() => Promise.all(stops.map((stop) => stop())));

async function peer(id: string) {
  const received: Message[] = [];
  const closed: string[] = [];
  const transport = new GrpcPeerTransport(
    { id, security: 'plain' },
    { addressBook: (other) => addresses.get(other), clock: systemClock, logger: silentLogger },
  );
  transport.attach({
    message: (message) => void received.push(message),
    peerClosed: (other) => void closed.push(other),
    snapshot: async () => undefined,
  });
  const server = new GrpcServer({ security: 'plain', address: '127.0.0.1:0' }, silentLogger);
  await server.add('tribune.raft.v1.RaftTransport', transport.implementation()).start();
  await transport.start();
  addresses.set(id, `127.0.0.1:${server.port}`);
  stops.push(() => transport.stop().then(() => server.stop()));
  return { transport, received, closed };
}

test('an invalid message ends its call; the sender notices, and later messages arrive', async () => {
  const [a, b] = [await peer('a'), await peer('b')];
  const send = (from: string, term: number) =>
    a.transport.send({ type: 'heartbeat', from, to: 'b', term, commitIndex: 0, readToken: 0 });
  const arrives = (term: number) =>
    eventually(`a heartbeat of term ${term}`, async () => {
      send('a', term);
      return b.received.some((message) => message.term === term);
    });
  await arrives(1);
  send('another', 2);
  await eventually('the end of the call at the sender', async () => a.closed.includes('b'));
  await arrives(3);
  expect(b.received.filter(({ term }) => term === 2)).toEqual([]);
});
