import { PassThrough } from 'node:stream';
import { Metadata, type ServerWritableStream } from '@grpc/grpc-js';
import type { KvEntry } from '@tribune/model';
import type { WatchEvent } from '../api/catalog';
import { entryToWire } from './kv-wire';
import { loadService } from './load-service';
import { serveWatch } from './watch-stream';
import { partToWire } from './watch-wire';

const entry = (key: string): KvEntry => ({
  ...{ key, value: Buffer.from('x'), flags: 0n, session: '', lockIndex: 0, createIndex: 1, modifyIndex: 1 },
});

async function sentTo(events: readonly WatchEvent<KvEntry, string>[]): Promise<readonly object[]> {
  const call = Object.assign(new PassThrough({ objectMode: true }), {
    request: {},
    metadata: new Metadata(),
    getPeer: () => '127.0.0.1:1',
  });
  const open = async function* (): AsyncGenerator<WatchEvent<KvEntry, string>> {
    yield* events;
  };
  const toWire = (part: Parameters<typeof partToWire<KvEntry, string, object, 'entries'>>[0]): object =>
    partToWire(part, 'entries', entryToWire);
  const stream = call as unknown as ServerWritableStream<object, object>;
  await serveWatch(stream, open, () => 100, toWire);
  return call.toArray();
}

test('watchers of the same thing get the same message, which is encoded once', async () => {
  const upserts = [entry('a')];
  const change = { kind: 'delta', revision: 2, upserts, removals: [], history: 'h' } as const;
  const [[first], [second], [other]] = await Promise.all([
    sentTo([{ ...change }]),
    sentTo([{ ...change }]),
    sentTo([{ ...change, history: 'of other rights' }]),
  ]);
  expect(second).toBe(first);
  expect(other).toMatchObject({ history: 'of other rights' });
  const { responseSerialize } = loadService('tribune.kv.v1.KV').definition['Watch']!;
  expect(responseSerialize(first!)).toBe(responseSerialize(second!));
});

test('a part that is passed on stays one for the client', async () => {
  const part = { kind: 'snapshot', revision: 2, items: [entry('a'), entry('b')], history: 'h' } as const;
  const sent = await sentTo([
    { ...part, more: true },
    { ...part, items: [entry('c')] },
  ]);
  expect(sent).toMatchObject([{ snapshot: { more: true } }, { snapshot: { more: false } }]);
});
