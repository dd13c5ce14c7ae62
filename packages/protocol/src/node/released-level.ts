import { type Client, type ServiceError } from '@grpc/grpc-js';
import { RELEASED_LEVEL } from '@tribune/model';
import { systemClock } from '@tribune/platform';
import { openClient, unreachableReason, type ChannelSettings } from '../grpc/channel';

/** No build has one of these methods without the level beside it. */
const MARKS = [
  ['/tribune.state.v1.State/ConfirmTerms', 7],
  ['/tribune.state.v1.State/FollowLeader', 6],
] as const;
const TIMEOUT_MS = 5_000;

/** Returns the cluster level that a `raft-core` has at least, for a `gossip` that cannot attach to it. Rejects if it does not respond. */
export async function releasedLevelAt(settings: ChannelSettings): Promise<number> {
  const client = openClient('tribune.state.v1.State', settings);
  try {
    for (const [path, level] of MARKS) if (await hasMethod(client, path)) return level;
    return RELEASED_LEVEL;
  } finally {
    client.close();
  }
}

/** The call has no request, so it does nothing. Only the text of the status tells a missing method from a missing request. */
function hasMethod(client: Client, path: string): Promise<boolean> {
  const asIs = (bytes: Buffer): Buffer => bytes;
  const deadline = systemClock.wallMs() + TIMEOUT_MS;
  const call = client.makeBidiStreamRequest(path, asIs, asIs, { deadline });
  call.end();
  return new Promise<boolean>((resolve, reject) => {
    call.on('error', (error: ServiceError) =>
      unreachableReason(error) === undefined ? resolve(!error.details.includes('does not implement')) : reject(error),
    );
    for (const event of ['data', 'status']) call.on(event, () => resolve(true));
  }).finally(() => call.cancel());
}
