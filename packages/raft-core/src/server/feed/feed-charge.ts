import type { Charge } from '@tribune/client-limits';
import type { Sender } from '@tribune/protocol';

/** The client of an agent for which a topic is followed. */
export interface FeedClient {
  readonly secret: string;
  readonly place: Sender;
}

/** Counts a message with rows. Without a client, the agent follows the topic for itself. */
export type FeedCharge = (client: FeedClient | undefined, bytes: number) => void;

/** Returns undefined for the feeds of the server's own components, which are no clients. */
export function feedCharge(charge: Charge, token: string, address: string | undefined): FeedCharge | undefined {
  if (address === undefined || address === 'unix') return undefined;
  const agent: FeedClient = { secret: token, place: { node: address, address: '' } };
  return ({ secret, place } = agent, bytes) =>
    charge({ token: secret, origin: place, verb: 'feed', route: 'rows', bytes });
}
