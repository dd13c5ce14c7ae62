import { assert } from '@tribune/platform';

/** What the pipeline returns for an operation, at once or as a promise. A refusal is thrown. */
export type Outcome<Response> = Settled<Response> | Promise<Settled<Response>>;
export type Settled<Response> = Response | Forward | Waiting<Response>;

/** Another agent must answer. The interface sends the request there in its own protocol. */
export class Forward {
  /**
   * @param to a server of this datacenter, or one of `datacenter`
   * @param datacenter the datacenter whose data is requested, if it is another one
   * @param remainingMs how much longer a blocking query that has already waited here may wait there
   */
  constructor(
    readonly to: 'server' | 'datacenter',
    readonly datacenter = '',
    readonly remainingMs?: number,
  ) {}
}

export const TO_SERVER = new Forward('server');

/** A handler on a client agent throws this if it has changed nothing, and a server must answer. */
export const LEFT_TO_SERVERS = new Error('only a server can answer this call');

/**
 * A blocking query that waits for a change. It is not a promise, because one write can wake thousands of them, and a chain of
 * promises would be a large part of the cost of each.
 */
export class Waiting<Response> {
  /** `subscribe` calls one of its two arguments, once. */
  constructor(
    readonly subscribe: (send: (outcome: Response | Forward) => void, fail: (error: unknown) => void) => void,
  ) {}
}

/** Returns the response to an operation that never blocks. Throws {@link LEFT_TO_SERVERS} if a client agent lacks its rows. */
export async function answeredHere<Response>(outcome: Outcome<Response>): Promise<Response> {
  const settled = await outcome;
  if (settled instanceof Forward) throw LEFT_TO_SERVERS;
  assert(!(settled instanceof Waiting), 'the operation is answered at once');
  return settled;
}
