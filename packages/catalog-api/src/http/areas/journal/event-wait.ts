import { Inject, Injectable, type BeforeApplicationShutdown } from '@nestjs/common';
import type { Grant } from '@tribune/acl';
import { FairRoom } from '@tribune/client-limits';
import { sleep, type Clock } from '@tribune/platform';
import type { JournalQuery } from '@tribune/protocol';
import { LeaderWatch } from '@tribune/replica';
import type { View, WatchKey } from '@tribune/state-store';
import type { Call } from '../../call';
import { tooManyQueries } from '../../http-error';
import type { CatalogApiOptions } from '../../../wiring/options';
import { CLOCK, OPTIONS, VIEW } from '../../../wiring/tokens';
import { JournalReads } from '../../../core/history/journal-reads';
import { watchKeysOf } from '../../../core/watch/watch-keys';

/** A wait searches at most once in this time: who follows a busy cluster gets several changes with each answer. Milliseconds. */
const ROUND_MS = 100;

/** Blocking queries for changes. Only changes that a query finds end its wait. */
@Injectable()
export class EventWait implements BeforeApplicationShutdown {
  private readonly room = new FairRoom();
  /** Each ends a wait. */
  private readonly waits = new Set<() => void>();

  constructor(
    private readonly journal: JournalReads,
    private readonly leader: LeaderWatch,
    @Inject(VIEW) private readonly view: View,
    @Inject(CLOCK) private readonly clock: Clock,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  /** Answers all. Clients then repeat their query on another server. */
  beforeApplicationShutdown(): void {
    for (const end of this.waits) end();
  }

  /** Resolves when there is a change above `index`, after `limitMs`, or when the client has left. Unless `isStale`, it rejects when the leader is lost. */
  above(index: number, query: JournalQuery, limitMs: number, call: Call, isStale: boolean): Promise<void> {
    const first: JournalQuery = { ...query, order: 'oldestFirst', limit: 1 };
    return call.wait({
      isFiltered: true,
      timeoutMs: limitMs,
      until: (signal, grant) =>
        this.counted(grant, isStale, (over) =>
          this.search(index, first, call.caller.token, AbortSignal.any([signal, over])),
        ),
    });
  }

  private async counted(grant: Grant, isStale: boolean, search: (over: AbortSignal) => Promise<void>): Promise<void> {
    if (!this.room.hasRoomFor(grant, this.options.limits.blockingQueriesMax)) throw tooManyQueries();
    const leave = this.room.enter(grant);
    const over = new AbortController();
    const end = (): void => over.abort();
    this.waits.add(end);
    let failure: Error | undefined;
    const unwatch = isStale
      ? undefined
      : this.leader.add((error) => {
          failure = error;
          end();
        });
    try {
      await search(over.signal);
      if (failure) throw failure;
    } finally {
      unwatch?.();
      leave();
      this.waits.delete(end);
    }
  }

  private async search(index: number, query: JournalQuery, token: string, signal: AbortSignal): Promise<void> {
    for (let afterRevision = index; !signal.aborted;) {
      const round = sleep(this.clock, ROUND_MS, signal);
      const { revision } = this.view;
      // Before the search, so that no change is missed.
      const change = this.nextChange(watchKeysOf(query), signal);
      let isOver = true;
      try {
        isOver = await this.finds({ ...query, afterRevision }, token);
      } finally {
        if (isOver) change.end();
      }
      await Promise.all([change.done, round]);
      if (isOver) return;
      afterRevision = Math.max(afterRevision, revision);
    }
  }

  private async finds(query: JournalQuery, token: string): Promise<boolean> {
    for await (const { entries } of this.journal.pages(query, token)) if (entries.length > 0) return true;
    return false;
  }

  private nextChange(keys: readonly WatchKey[], signal: AbortSignal): { readonly done: Promise<void>; end(): void } {
    let end = (): void => undefined;
    const done = new Promise<void>((resolve) => {
      const unpark = this.view.park(keys, () => end());
      end = () => {
        unpark();
        signal.removeEventListener('abort', end);
        resolve();
      };
    });
    signal.addEventListener('abort', end, { once: true });
    if (signal.aborted) end();
    return { done, end };
  }
}
