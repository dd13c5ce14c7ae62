import type { Security } from '@tribune/platform';
import type { StateApi } from '../api/state';
import { callUnary, openClient } from '../grpc/channel';
import type { Ask, StateProto } from '../grpc/messages';
import { statsFromWire } from '../grpc/state-wire';

/** What {@link StateApi.stats} tells on the server at `address`, and on no other. Rejects if it does not answer in time. */
export async function statsOfServer(
  address: string,
  security: Security,
  limitMs: number,
): ReturnType<StateApi['stats']> {
  const client = openClient('tribune.state.v1.State', { address, security });
  const ask: Ask<StateProto['State']> = (method, request) => callUnary(client, method, request, limitMs);
  try {
    return statsFromWire(await ask('stats', {}));
  } finally {
    client.close();
  }
}
