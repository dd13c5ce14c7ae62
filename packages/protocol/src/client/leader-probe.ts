import type { Client } from '@grpc/grpc-js';
import { systemClock } from '@tribune/platform';
import { loadService } from '../grpc/load-service';
import type { Received, StateProto } from '../grpc/messages';
import { statusFromWire } from '../grpc/state-wire';

/** A shorter time without a leader may be an election. */
const LEADERLESS_MS = 5_000;
const TIMEOUT_MS = 5_000;

/** Resolves with the address of the client's server if that has no leader, and otherwise with undefined. Rejects if the client is closed. */
export function leaderlessPeer(client: Client): Promise<string | undefined> {
  const { path, requestSerialize, responseDeserialize } = loadService('tribune.state.v1.State').definition['Status']!;
  return new Promise((resolve) => {
    const answered = (_: unknown, status?: Received<StateProto['StatusResponse']>): void =>
      resolve(status && statusFromWire(status).lastContactMs >= LEADERLESS_MS ? call.getPeer() : undefined);
    const options = { deadline: systemClock.wallMs() + TIMEOUT_MS };
    const call = client.makeUnaryRequest(path, requestSerialize, responseDeserialize, {}, options, answered);
  });
}
