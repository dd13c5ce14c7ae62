import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { silentLogger, systemClock } from '@tribune/platform';
import { GrpcServer } from '@tribune/protocol';
import { eventually, freePort } from '@tribune/testkit';
import type { SnapshotMeta } from '../core/message';
import { SnapshotIntake } from '../node/snapshot-intake';
import { FileSnapshotStore } from '../storage/file-snapshot-store';
import { GrpcPeerTransport } from './grpc-peer-transport';
import type { SnapshotHeader } from './peer-transport';

const CHUNKS = 5;
const configuration = { voters: [{ id: 'a', address: 'a:1' }], outgoing: [], learners: [] };
const meta: SnapshotMeta = { index: 9, term: 2, configuration };
const bytes = (tag: string): Buffer[] =>
  Array.from({ length: CHUNKS }, (_, i) => Buffer.alloc(50_000 + i, `${tag} ${i} `));

describe('a snapshot transfer between two servers', () => {
  let folder: string;
  let servers: GrpcServer[];
  let sender: GrpcPeerTransport;
  let intake: SnapshotIntake;
  let store: FileSnapshotStore;
  /** The received chunks of each stream. */
  let came: number[];

  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'raft-transfer-'));
    const addresses = new Map<string, string>();
    for (const id of ['a', 'b']) addresses.set(id, `127.0.0.1:${await freePort()}`);
    const parts = { addressBook: (id: string) => addresses.get(id), clock: systemClock, logger: silentLogger };
    const receiver = new GrpcPeerTransport({ id: 'b', security: 'plain' }, parts);
    sender = new GrpcPeerTransport({ id: 'a', security: 'plain' }, parts);
    store = new FileSnapshotStore(folder, silentLogger);
    await store.open();
    intake = new SnapshotIntake(store, systemClock);
    came = [];
    receiver.attach({
      message: () => undefined,
      peerClosed: () => undefined,
      snapshotProgress: (header) => intake.progress(header),
      snapshot: (header, chunks) => intake.receive(header, counted(chunks)),
    });
    servers = Object.entries({ a: sender, b: receiver }).map(([id, transport]) =>
      new GrpcServer({ security: 'plain', address: addresses.get(id)! }, silentLogger).add(
        'tribune.raft.v1.RaftTransport',
        transport.implementation(),
      ),
    );
    for (const server of servers) await server.start();
    await receiver.start();
    await sender.start();
  });
  afterEach(async () => {
    await sender.stop();
    await intake.stop();
    for (const server of servers) await server.stop();
    await rm(folder, { recursive: true, force: true });
  });

  async function* counted(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    const stream = came.push(0) - 1;
    for await (const chunk of chunks) {
      came[stream]!++;
      yield chunk;
    }
  }
  /** Interrupts the stream before chunk `cut` once the receiver has that many. */
  const send = (file: readonly Buffer[], cut = file.length, snapshot = meta): Promise<void> => {
    const header: SnapshotHeader = { from: 'a', to: 'b', term: 3, meta: snapshot, bytes: 250_010 };
    const earlier = intake.progress(header)?.chunks ?? 0;
    const source = async function* (): AsyncGenerator<Uint8Array> {
      yield* file.slice(0, cut);
      if (cut === file.length) return;
      const stream = came.length;
      await eventually(() => earlier + (came[stream] ?? came.at(-1) ?? 0) >= cut);
      throw new Error('sender failed');
    };
    return sender.sendSnapshot(header, { [Symbol.asyncIterator]: source }, new AbortController().signal);
  };
  const idle = async (): Promise<void> => {
    // The receiver detects the closed stream shortly after the sender.
    await eventually(() => !intake.isReceiving);
  };
  const content = async (): Promise<Buffer> => {
    const parts: Uint8Array[] = [];
    for await (const chunk of store.latest()!.chunks()) parts.push(chunk);
    return Buffer.concat(parts);
  };

  it.each([1, 2, 3, 4])('continues after an interruption before chunk %d', async (cut) => {
    const file = bytes('state');
    await expect(send(file, cut)).rejects.toThrow('sender failed');
    await idle();
    expect(store.latest()).toBeUndefined();
    await send(file);
    expect(came).toEqual([cut, CHUNKS - cut]);
    expect((await content()).equals(Buffer.concat(file))).toBe(true);
    expect((await readdir(folder)).filter((name) => name.endsWith('.tmp'))).toEqual([]);
  });

  it.each(['receiver', 'sender'])('closes its source when the %s stops it in the middle of a write', async (side) => {
    const [stopping, closed] = [new AbortController(), Promise.withResolvers<string>()];
    jest.spyOn(intake, 'receive').mockImplementation(() => {
      if (side === 'sender') stopping.abort();
      else void servers[1]!.stop();
      return new Promise(() => undefined);
    });
    const source = async function* (): AsyncGenerator<Uint8Array> {
      try {
        for (;;) yield Buffer.alloc(500_000);
      } finally {
        closed.resolve('closed');
      }
    };
    const header: SnapshotHeader = { from: 'a', to: 'b', term: 3, meta, bytes: 1e9 };
    await expect(sender.sendSnapshot(header, { [Symbol.asyncIterator]: source }, stopping.signal)).rejects.toThrow(/./);
    expect(await closed.promise).toBe('closed');
  });

  it('starts over when the sender has other data for the same index', async () => {
    await expect(send(bytes('one'), 3)).rejects.toThrow('sender failed');
    await idle();
    await send(bytes('other'));
    expect(came).toEqual([3, CHUNKS]);
    expect((await content()).equals(Buffer.concat(bytes('other')))).toBe(true);
  });

  it('starts over for a snapshot of a later index', async () => {
    await expect(send(bytes('one'), 3)).rejects.toThrow('sender failed');
    await idle();
    await send(bytes('later'), CHUNKS, { ...meta, index: 12 });
    expect(came).toEqual([3, CHUNKS]);
    expect(store.latest()?.meta.index).toBe(12);
  });
});
