import { hasStaged, type DeferredFence, type ReadTables } from '@tribune/state-store';
import { Forward, Waiting } from './outcome';
import type { CachedQuery, CachedResult } from './query';
import type { GrantedRead } from './read';
import type { Parts } from './stage';

/** A read whose caller has the current result. */
export interface BlockedRead {
  readonly read: GrantedRead;
  readonly query: CachedQuery<unknown>;
  readonly key: string;
  readonly result: CachedResult;
}

const NOTHING = (): void => undefined;

/** Waits for the next result. The wait also ends when the token changes, and fails when the view has lost its leader. */
export function block(
  { read, query, key, result }: BlockedRead,
  parts: Parts,
  fence?: DeferredFence,
): Waiting<unknown> {
  const { grant, permit, options } = read;
  const endMs = permit ? parts.clock.monotonicMs() + query.waitMs : 0;
  return new Waiting((send, fail) => {
    let failure: Error | undefined;
    let unwatchToken = NOTHING;
    let unwatchLeader = NOTHING;
    const release = query.wait(key, read, result, (last) => {
      unwatchToken();
      unwatchLeader();
      const isFenced = !fence || (fence.end() && last.isCurrent);
      const isGranted = grant.isCurrent && !hasNewCanary(read, parts.view.tables);
      if (failure) fail(failure);
      // A cluster that awaits its restore may only have emptied the result.
      else if (parts.stored?.former && !query.isAbandoned) readAgain(read).then(send, fail);
      else if (isGranted && (isFenced || query.isAbandoned)) send(query.respond(last, read));
      else if (permit && !isGranted) send(handOver(read, endMs - parts.clock.monotonicMs()));
      else readAgain(read).then(send, fail);
    });
    if (!release) return;
    unwatchToken = permit ? permit.hold(release) : parts.waits.add({ grant, outdated: release });
    if (options.consistency === 'stale' || options.cached) return;
    unwatchLeader = parts.leader.add((error) => {
      failure = error;
      release();
    });
  });
}

/** A key has got a canary value during the wait, so the shared result is no longer everybody's. */
const hasNewCanary = ({ query: { keys }, hasCanary }: GrantedRead, tables: ReadTables): boolean =>
  keys !== undefined && !hasCanary && hasStaged(tables, keys);

/** A server continues the wait. If the token has changed, it responds at once, as it does for its own clients. */
const handOver = ({ permit }: GrantedRead, remainingMs: number): Forward =>
  new Forward('server', '', permit?.isTokenCurrent ? Math.max(1, Math.round(remainingMs)) : 0);

/** The token has changed during the wait, or the fence has not passed, so the caller gets what it may read now. */
async function readAgain(read: GrantedRead): Promise<unknown> {
  const { operation, query, options, reader } = read;
  operation.caller.renew();
  const outcome = await reader(operation, query, { ...options, index: 0 });
  return outcome instanceof Forward ? outcome.atOnce() : outcome;
}
