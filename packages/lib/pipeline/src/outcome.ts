import { assert } from '@tribune/platform';
import type { Fallback } from './fallback';

/** What the pipeline returns for an operation, at once or as a promise. A refusal is thrown. */
export type Outcome<Response> = Settled<Response> | Promise<Settled<Response>>;
export type Settled<Response> = Response | Forward | Waiting<Response>;

/** Another agent must answer. The interface sends the request there in its own protocol. */
export class Forward {
  /**
   * @param to a server of this datacenter, or one of `datacenter`
   * @param datacenter the datacenter whose data is requested, if it is another one
   * @param remainingMs how much longer a blocking query that has already waited here may wait there
   * @param fallback what can answer if that agent does not
   */
  constructor(
    readonly to: 'server' | 'datacenter',
    readonly datacenter = '',
    readonly remainingMs?: number,
    readonly fallback?: Fallback,
  ) {}

  /** Returns the same for a blocking query whose wait is over. */
  atOnce(): Forward {
    return new Forward(this.to, this.datacenter, 0, this.fallback);
  }
}

export const TO_SERVER = new Forward('server');

/** An earlier response of that agent answers in its place. The interface has encoded it as `text`. */
export class Stored extends Forward {
  constructor(
    { to, datacenter }: Forward,
    readonly text: string,
    readonly ageMs: number,
  ) {
    super(to, datacenter);
  }

  override atOnce(): Forward {
    return this;
  }
}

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

/** Continues with a result, unless a server must answer instead. */
export const unlessForwarded = async <Result, Next>(
  outcome: Promise<Result | Forward>,
  next: (result: Result) => Next | Promise<Next>,
): Promise<Next | Forward> => {
  const settled = await outcome;
  if (!(settled instanceof Forward)) return next(settled);
  const { to, datacenter, remainingMs, fallback } = settled;
  // A stored response is complete.
  const mapped = fallback?.map((found: Result | Stored) => (found instanceof Stored ? found : next(found)));
  return mapped ? new Forward(to, datacenter, remainingMs, mapped) : settled;
};

/** Returns the result of a read that does not block, in an operation that no client agent answers. */
export async function answeredHere<Response>(outcome: Outcome<Response>): Promise<Response> {
  const settled = await outcome;
  assert(!(settled instanceof Forward || settled instanceof Waiting), 'the operation is answered here and at once');
  return settled;
}
