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

async function start(id: string, keys: readonly string[], clock = systemClock) {
  const seen = {
    terms: [] as number[],
    snapshots: 0,
    warnings: '',
    streams: [] as Metadata[],
    isRequired: true,
    arrived: undefined as any,
    proofs: 0,
  };
  const own = () => [`127.0.0.1:${server.port}`];
  const keyPolicy = {
    keys: async () => keys,
    addresses: own,
    asks: () => keys.length > 0,
    requires: () => seen.isRequired,
  };
  const logger = Object.assign(Object.create(silentLogger), { warn: (text: string) => (seen.warnings += text) });
  const parts = { addressBook: (peer: string) => addresses.get(peer), keyPolicy, clock, logger };
  const transport = new GrpcPeerTransport({ id, security: 'plain' }, parts);
  transport.attach({
    message: ({ term }) => void seen.terms.push(term),
    peerClosed: () => undefined,
    snapshotProgress: () => seen.arrived,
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
  const proveKey: typeof service.proveKey = (call, callback) => {
    service.proveKey(call, callback);
    seen.proofs++;
  };
  const server = new GrpcServer({ security: 'plain', address: '127.0.0.1:0' }, silentLogger);
  await server.add(SERVICE, { ...service, exchange, proveKey }).start();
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

/** Opens a stream to `b` with this metadata, and waits until it is accepted or refused. */
async function sendWith(metadata: Metadata, term: number): Promise<void> {
  const client = openClient<any>(SERVICE, { security: 'plain', address: addresses.get('b')! });
  const stream = client.exchange(metadata).resume();
  stream.end(messageToWire(heartbeat(term)));
  await new Promise((resolve) => stream.on('end', resolve).on('error', resolve));
  client.close();
}

async function* state() {
  yield Buffer.from('state');
}

function sendSnapshot({ transport }: Server, chunks: AsyncIterable<Buffer> = state()): Promise<void> {
  const meta = {
    index: 9,
    term: 2,
    configuration: { voters: [{ id: 'a', address: 'a:1' }], outgoing: [], learners: [] },
  };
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
  await sendWith(recorded, 99);
  await sendUntil(a, 2, () => b.terms.includes(2));
  expect(b.terms).not.toContain(99);
});

test("a ticket that was sent to a server's former address is useless at its new one", async () => {
  const [a, stranger] = [await start('a', [OLD]), await start('b', [])];
  await sendUntil(a, 1, () => stranger.streams.length > 0);
  const b = await start('b', [OLD]);
  await sendWith(stranger.streams[0]!.clone(), 99);
  a.transport.addressChanged('b');
  await sendUntil(a, 2, () => b.terms.includes(2));
  expect(b.terms).not.toContain(99);
});

test('a snapshot arrives although its sender reads it for longer than a ticket lasts', async () => {
  let aheadMs = 0;
  const clock = Object.assign(Object.create(systemClock), { monotonicMs: () => systemClock.monotonicMs() + aheadMs });
  const [a, b] = [await start('a', [OLD], clock), await start('b', [OLD])];
  b.arrived = { chunks: 1, bytes: 5, sha256: Buffer.alloc(32) };
  async function* slowState() {
    await eventually(() => a.proofs === 2);
    aheadMs = 60_000;
    yield* state();
  }
  await sendSnapshot(a, { [Symbol.asyncIterator]: slowState });
  expect(b.snapshots).toBe(1);
});

test('a sender confirms a ticket once, only to its receiver, and only for a while', async () => {
  let nowMs = 0;
  const sender = new KeyProof('a', undefined, { monotonicMs: () => nowMs } as never, () => undefined);
  const issue = (): string => sender.withTicket('b', 'b:1', new Map() as never).get('raft-ticket') as never;
  const confirms = async (from: string, ticket: string) =>
    (await sender.prove({ from, ticket, challenge: 'c', addresses: ['b:1'] })).confirmed;
  const [used, late] = [issue(), issue()];
  expect([await confirms('c', used), await confirms('b', used), await confirms('b', used)]).toEqual([
    false,
    true,
    false,
  ]);
  nowMs = 60_000;
  expect(await confirms('b', late)).toBe(false);
});
