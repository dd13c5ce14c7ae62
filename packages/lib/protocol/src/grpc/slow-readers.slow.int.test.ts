import { status, type ClientReadableStream } from '@grpc/grpc-js';
import { once } from 'node:events';
import { silentLogger } from '@tribune/platform';
import type { KvApi } from '../api/kv';
import { connectKv } from '../client/kv-client';
import { openClient } from './channel';
import { kvService } from './kv-service';
import { GrpcServer } from './server';

const VALUE_BYTES = 1 << 20;
const WATCHES = 80;
let produced = 0;

/** Each watch gets endless large changes of its own. */
async function* changes(_prefix, _options, signal: AbortSignal) {
  for (let revision = 1; !signal.aborted; revision++) {
    const entry = { key: `${++produced}`, value: Buffer.alloc(VALUE_BYTES), flags: 0n, session: '', lockIndex: 0 };
    const upserts = [{ ...entry, createIndex: 1, modifyIndex: revision }];
    yield { kind: 'delta', revision, upserts, removals: [], history: 'h' };
  }
}

async function serve(api: Pick<KvApi, 'watch'>): Promise<GrpcServer> {
  const server = new GrpcServer({ address: '127.0.0.1:0', security: 'plain' }, silentLogger);
  server.add(
    'tribune.kv.v1.KV',
    kvService(() => api),
  );
  await server.start();
  return server;
}

test.each([
  ['a server', false],
  ['an agent that passes them on', true],
])('watches that are not read at %s take few messages, and end when those fill the room', async (_, isRelayed) => {
  produced = 0;
  const source = await serve({ watch: changes });
  const upstream = connectKv({ address: `127.0.0.1:${source.port}`, security: 'plain' });
  const asked = isRelayed ? await serve(upstream) : source;
  const client = openClient('tribune.kv.v1.KV', { address: `127.0.0.1:${asked.port}`, security: 'plain' });
  const calls: ClientReadableStream<unknown>[] = Array.from({ length: WATCHES }, () => client.watch({ prefix: '' }));
  try {
    for (const call of calls) call.on('error', () => undefined);
    const [error] = await Promise.race(calls.map((call) => once(call, 'error')));
    expect(error.code).toBe(status.RESOURCE_EXHAUSTED);
    expect(produced / WATCHES).toBeLessThanOrEqual(isRelayed ? 4 : 2);
  } finally {
    for (const call of calls) call.cancel();
    client.close();
    upstream.close();
    await Promise.all([...new Set([source, asked])].map((one) => one.stop()));
  }
});
