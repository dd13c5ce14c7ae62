import {
  LINEARIZABLE,
  LOCAL,
  type Caller,
  type DirectQuery,
  type Forward,
  type Outcome,
  type ReadOptions,
} from '@tribune/pipeline';
import type { Topic } from '@tribune/protocol';
import { needsLeaderFor, type ReadTables, type View } from '@tribune/state-store';
import { PUBLIC } from './read-access';

/** A request of any interface. */
export interface ReadingCall {
  readonly caller: Caller;
  read<Response>(query: DirectQuery<Response>, options: ReadOptions): Outcome<Response>;
}

/** Reads all rows of the topics, for a handler that checks the token itself. A client agent that lacks them leaves the request to a server. */
export const readRows = async <T>(
  call: ReadingCall,
  view: View,
  topics: readonly Topic[],
  isStale: boolean,
  evaluate: (tables: ReadTables) => T | Promise<T>,
): Promise<T | Forward> =>
  call.read(
    { topics, access: PUBLIC, acceptsAnyToken: true, crossesTenants: true, evaluate },
    isStale && !needsLeaderFor(view, call.caller.origin.node) ? LOCAL : LINEARIZABLE,
  ) as Promise<T | Forward>;
