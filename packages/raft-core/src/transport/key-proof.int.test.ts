import type { Metadata } from '@grpc/grpc-js';
import { silentLogger, systemClock } from '@tribune/platform';
import { GrpcServer, openClient } from '@tribune/protocol';
import { eventually } from '@tribune/testkit';
import { GrpcPeerTransport } from './grpc-peer-transport';
import { KeyProof } from './key-proof';
import { messageToWire } from './message-wire';

const SERVICE = 'tribune.raft.v1.RaftTransport';
const [OLD, NEW] = ['old', 'new'].map((text) => Buffer.alloc(32, text).toString('base64')) as [string, string];
const heartbeat = (term: number) =>
  ({ type: 'heartbeat', from: 'a', to: 'b', term, commitIndex: 0, readToken: 0 }) as const;

const addresses = new Map<string, string>();
const running: { stop(): Promise<void> }[] = [];
afterEach(async () => {
  for (const part of running.splice(0)) await part.stop();
});

async function start(id: string, keys: readonly string[]) {
  const seen = { terms: [] as number[], snapshots: 0, warnings: '', streams: [] as Metadata[], isRequired: true };
  const keyPolicy = { keys: async () => keys, asks: () => keys.length > 0, requires: () => seen.isRequired };
  const logger = Object.assign(Object.create(silentLogger), { warn: (text: string) => (seen.warnings += text) });
  const parts = { addressBook: (peer: string) => addresses.get(peer), keyPolicy, clock: systemClock, logger };
  const transport = new GrpcPeerTransport({ id, security: 'plain' }, parts);
  transport.attach({
    message: ({ term }) => void seen.terms.push(term),
    peerClosed: () => undefined,
    async snapshot(_header, chunks) {
      for await (const _chunk of chunks);
      seen.snapshots++;
    },
  });
  const service = transport.implementation();
  const exchange: typeof service.exchange = (stream) => {
    seen.streams.push(stream.metadata);
    service.exchange(stream);
  };
  const server = new GrpcServer({ security: 'plain', address: '127.0.0.1:0' }, silentLogger);
  await server.add(SERVICE, { ...service, exchange }).start();
  await transport.start();
  addresses.set(id, `127.0.0.1:${server.port}`);
  running.push(transport, server);
  return Object.assign(seen, { transport });
}

type Server = Awaited<ReturnType<typeof start>>;

const sendUntil = ({ transport }: Server, term: number, holds: () => boolean) =>
  eventually(() => {
    transport.send(heartbeat(term));
    return holds();
  });

function sendSnapshot({ transport }: Server): Promise<void> {
  const meta = {
    index: 9,
    term: 2,
    configuration: { voters: [{ id: 'a', address: 'a:1' }], outgoing: [], learners: [] },
  };
  const chunks = (async function* () {
    yield Buffer.from('state');
  })();
  return transport.sendSnapshot({ from: 'a', to: 'b', term: 3, meta, bytes: 5 }, chunks, new AbortController().signal);
}

test.each([
  ['the same key', [OLD], [OLD]],
  ['a key that only the sender has installed', [NEW, OLD], [OLD]],
  ['a key that only the sender has removed', [NEW], [OLD, NEW]],
])('messages and snapshots arrive with %s', async (_name, ofSender, ofReceiver) => {
  const [a, b] = [await start('a', ofSender), await start('b', ofReceiver)];
  await sendUntil(a, 1, () => b.terms.length > 0);
  await sendSnapshot(a);
  expect([b.snapshots, b.streams.length, a.warnings + b.warnings]).toEqual([1, 1, '']);
});

test.each([
  ['no key', []],
  ['another key', [NEW]],
])('a server with %s is refused, and both sides log why', async (_name, keys) => {
  const [a, b] = [await start('a', keys), await start('b', [OLD])];
  await sendUntil(a, 1, () => a.warnings.includes('no gossip key in common'));
  await expect(sendSnapshot(a)).rejects.toThrow("proved none of this server's gossip keys");
  expect([b.terms, b.snapshots]).toEqual([[], 0]);
  expect(b.warnings).toContain("proved none of this server's gossip keys");
});

test('when the key becomes required, only a stream without a proof ends', async () => {
  for (const [keys, isKept] of [
    [[OLD], true],
    [[], false],
  ] as const) {
    const [a, b] = [await start('a', keys), await start('b', [OLD])];
    b.isRequired = false;
    await sendUntil(a, 1, () => b.terms.includes(1));
    b.isRequired = true;
    await sendUntil(a, 2, () => b.terms.includes(2) || a.warnings !== '');
    expect(b.terms.includes(2)).toBe(isKept);
    if (isKept) expect(b.streams).toHaveLength(1);
  }
});

test.each([
  ['as it was', (_metadata: Metadata) => undefined],
  ['with another ticket', (metadata: Metadata) => metadata.set('raft-ticket', 'guessed')],
  ['without its ticket', (metadata: Metadata) => metadata.remove('raft-ticket')],
])("a stream's metadata is useless if it is sent again %s", async (_name, change) => {
  const [a, b] = [await start('a', [OLD]), await start('b', [OLD])];
  await sendUntil(a, 1, () => b.terms.includes(1));
  const recorded = b.streams[0]!.clone();
  change(recorded);
  const client = openClient<any>(SERVICE, { security: 'plain', address: addresses.get('b')! });
  const stream = client.exchange(recorded).resume();
  stream.write(messageToWire(heartbeat(99)));
  await new Promise((resolve) => stream.on('end', resolve).on('error', resolve));
  client.close();
  await sendUntil(a, 2, () => b.terms.includes(2));
  expect(b.terms).not.toContain(99);
});

test('a sender confirms a ticket once, only to its receiver, and only for a while', async () => {
  let nowMs = 0;
  const sender = new KeyProof('a', undefined, { monotonicMs: () => nowMs } as never, () => undefined);
  const issue = (): string => sender.withTicket('b', new Map() as never).get('raft-ticket') as never;
  const confirms = async (from: string, ticket: string) =>
    (await sender.prove({ from, ticket, challenge: 'c' })).confirmed;
  const [used, late] = [issue(), issue()];
  expect([await confirms('c', used), await confirms('b', used), await confirms('b', used)]).toEqual([
    false,
    true,
    false,
  ]);
  nowMs = 60_000;
  expect(await confirms('b', late)).toBe(false);
});
