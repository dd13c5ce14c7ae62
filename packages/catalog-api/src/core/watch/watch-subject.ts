import type { WatchChange } from '@tribune/protocol';
import type { Reach, Subject } from './subject';

/**
 * The first event immediately (empty if there were no changes), then each change. With `fromRevision` 0 the first event is a
 * snapshot. Events are created when the caller requests them, so there is no queue.
 */
export async function* watchSubject<Item, Key>(
  subject: Subject<Item, Key>,
  fromRevision: number,
  signal: AbortSignal,
): AsyncGenerator<WatchChange<Item, Key>> {
  let seen = fromRevision;
  let isFirst = true;
  let reach: Reach = 'resumed';
  while (!signal.aborted) {
    const page = seen === 0 && isFirst ? undefined : subject.after(seen, reach);
    if (!page) {
      const snapshot = subject.snapshot();
      yield { kind: 'snapshot', ...snapshot };
      seen = snapshot.revision;
    } else if (page.changes.length > 0) {
      for (const change of page.changes) {
        yield { kind: 'delta', ...change };
        seen = change.revision;
        if (signal.aborted) return;
      }
    } else {
      seen = page.through;
      if (isFirst) yield { kind: 'delta', revision: seen, upserts: [], removals: [] };
      else await nextChange(subject, signal);
      reach = 'live';
    }
    isFirst = false;
  }
}

/** Resolves at the next change, or when the signal aborts. */
function nextChange(subject: Subject<unknown, unknown>, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const changed = (): void => {
      signal.removeEventListener('abort', changed);
      subject.followers.delete(follower);
      resolve();
    };
    const follower = { changed };
    signal.addEventListener('abort', changed, { once: true });
    subject.followers.add(follower);
  });
}
