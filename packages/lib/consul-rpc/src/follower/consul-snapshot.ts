import { addAbortSignal } from 'node:stream';
import { convertArchive, type PlacedSnapshot } from '@tribune/consul-data/follower';
import { MsgpackWriter } from '@tribune/formats/msgpack';
import type { Security } from '@tribune/platform';
import { PROTOCOL } from '../detour';
import { dialServer } from '../servers/connect-server';
import { headOn, snapshotRequest, snapshotResponse } from '../transport/snapshot-messages';

const SAVE = 0;
const CONNECT_MS = 2_000;

export interface SnapshotSource {
  readonly address: string;
  readonly security: Security;
  readonly datacenter: string;
  readonly token: string;
}

/** Has a server of Consul take a snapshot of its own state, whether it leads or not. */
export async function fetchSnapshot(source: SnapshotSource, signal: AbortSignal): Promise<PlacedSnapshot> {
  const connection = await dialServer(source.address, source.security, PROTOCOL.snapshot, CONNECT_MS);
  addAbortSignal(signal, connection).on('error', () => undefined);
  try {
    const request = new MsgpackWriter();
    snapshotRequest.write({ Datacenter: source.datacenter, Token: source.token, AllowStale: true, Op: SAVE }, request);
    connection.write(request.finish());
    const response = snapshotResponse.read(await headOn(connection));
    if (response.Error !== '') throw new Error(response.Error);
    return await convertArchive(connection);
  } finally {
    connection.destroy();
  }
}
