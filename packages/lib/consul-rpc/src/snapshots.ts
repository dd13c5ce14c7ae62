import type { Duplex } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { MsgpackWriter } from '@tribune/formats/msgpack';
import { messageOf } from '@tribune/platform';
import type { ConsulAgent } from './consul-agent';
import type { ServerApi } from './http/server-api';
import { headOn, snapshotRequest, snapshotResponse } from './transport/snapshot-messages';

const RESTORE = 1;

/** Saves or restores: a request, with the file behind it for a restore; then an answer, with the file behind it after a save. */
export async function serveSnapshot(connection: Duplex, api: ServerApi, agent: ConsulAgent): Promise<void> {
  // The agent ends its half after the request, and then waits for the answer.
  connection.allowHalfOpen = true;
  const { Datacenter: dc, Token: token, AllowStale: stale, Op } = snapshotRequest.read(await headOn(connection));
  const aborter = new AbortController();
  connection.once('close', () => aborter.abort());
  const asker = { agent, token, signal: aborter.signal };
  try {
    const isRestore = Op === RESTORE;
    const question = { method: isRestore ? 'PUT' : 'GET', path: ['snapshot'], query: { dc, stale } } as const;
    const answer = await api.open(question, asker, isRestore ? connection : undefined);
    connection.write(responseOf('', Number(answer.headers['x-consul-index'] ?? 1)));
    if (isRestore) {
      answer.resume();
      connection.end();
    } else await pipeline(answer, connection);
  } catch (error) {
    connection.end(responseOf(messageOf(error)));
  }
}

function responseOf(error: string, index = 1): Buffer {
  const out = new MsgpackWriter();
  snapshotResponse.write({ Error: error, Index: index, KnownLeader: true }, out);
  return out.finish();
}
