import type { Sender, Topic } from '@tribune/protocol';
import type { Permit } from './permit';

/** Who asks for a permit. */
export interface Applicant {
  /** The secret; '' for the anonymous token. */
  readonly token: string;
  readonly origin: Sender;
}

/**
 * How a request uses its permit.
 *
 * - `once`: for one response.
 * - `stale`: the same, but its client will also ask during an outage.
 * - `held`: for longer, such as while it waits for a change.
 * - `cached`: its client relies on it during an outage, so it is kept for an hour.
 */
export type PermitUse = 'once' | 'stale' | 'held' | 'cached';

/** The permits of a client agent's clients. Without ACLs, all of them count as one token that may read everything. */
export interface Permits {
  /** The current server follows the tokens of clients. */
  readonly areServed: boolean;
  /** Neither this agent nor its latest server has ACLs, so the cache takes topics of every kind. */
  readonly areUnrestricted: boolean;
  /**
   * While the permit is current, the view has all rows of the topic, which the caller must filter by the token. Undefined
   * if only a server can answer. Throws an `AccessError` if `down_policy` forbids the use of a known token.
   *
   * @param topic undefined for the token alone
   */
  get(who: Applicant, topic: Topic | undefined, use: PermitUse): Permit | undefined | Promise<Permit | undefined>;
  /** Returns whether the permit would be a new one while half of the room is taken. @default never */
  isCrowdedFor?(secret: string, topic?: Topic): boolean;
}
