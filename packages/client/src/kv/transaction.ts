import { TribuneError } from '../errors';
import type { Entry, Value } from './entry';

/** The verbs are those of Consul's transactions. */
export type Operation =
  | {
      readonly verb: 'get' | 'get-or-empty' | 'get-tree' | 'delete' | 'delete-tree' | 'check-not-exists';
      readonly key: string;
    }
  | { readonly verb: 'check-index' | 'delete-cas'; readonly key: string; readonly index: number }
  | { readonly verb: 'check-session'; readonly key: string; readonly session: string }
  | ({ readonly verb: 'set' } & Written)
  | ({ readonly verb: 'cas'; readonly index: number } & Written)
  | ({ readonly verb: 'lock' | 'unlock'; readonly session: string } & Written);

interface Written {
  readonly key: string;
  readonly value: Value;
  readonly flags?: bigint;
}

/** An operation with the members of all verbs. */
export interface AnyOperation extends Partial<Written> {
  readonly verb: Operation['verb'];
  readonly key: string;
  readonly index?: number;
  readonly session?: string;
}

export interface Outcome {
  /** What the operations have read and written. Written entries have no value. */
  readonly results: Entry[];
  readonly errors: readonly { readonly opIndex: number; readonly what: string }[];
  /** The HTTP status. */
  readonly status?: number;
}

export function resultsOf({ results, errors, status }: Outcome): Entry[] {
  if (errors.length === 0) return results;
  const reasons = errors.map(({ opIndex, what }) => `operation ${opIndex}: ${what}`);
  throw new TribuneError('CONFLICT', `Nothing was changed: ${reasons.join('; ')}`, status);
}
