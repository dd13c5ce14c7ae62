import { AccessError, VisibleTables } from '@tribune/acl';
import { messageOf, sleep, type Clock } from '@tribune/platform';
import {
  ApiError,
  WatchedItems,
  type ItemsDescription,
  type Topic,
  type Watch,
  type WatchEvent,
  type WatchOptions,
} from '@tribune/protocol';
import type { Forwarded, Recalled, Recording, StoredAnswers } from '@tribune/replica';
import { memoryOf, type ReadTables } from '@tribune/state-store';

/** No server has this history, so a watch that moves to one starts with a snapshot there. */
const HISTORY = 'stored';
/** The history of a watch that the agent's replica serves. */
const REPLICA = 'replica';
/** A watch of a stored answer looks at the wall clock again after this time, since timers stand still in a suspension. */
const RECHECK_MS = 30_000;
/** A new cluster is asked this often whether it has an answer of its own. */
const FORMER_RECHECK_MS = 1_000;
/** Without a reason, each abort would create an exception with a stack trace. */
const INTERRUPTED = new Error('the watch begins again');

interface Watched<Item, Key> extends ItemsDescription<Item, Key> {
  /** The topic of this datacenter that has the items. */
  readonly topic: Topic | undefined;
  readonly itemsOf: (tables: ReadTables) => readonly Item[];
  readonly rowsOf: (item: Item) => readonly { readonly modifyIndex: number }[];
}

/** One attempt of a watch. Its caller opens the next one when it ends. */
interface Attempt<Item, Key> {
  readonly watched: Watched<Item, Key>;
  readonly question: Forwarded;
  readonly signal: AbortSignal;
}

const unanswerable = (reason = 'no server responds, and no answer is stored'): ApiError =>
  new ApiError({ code: 'UNAVAILABLE', isFinal: true }, reason);

/** Gives DNS the answers of servers and stores them, or gives it the stored ones. */
export class StoredSource {
  constructor(
    private readonly stored: StoredAnswers,
    private readonly token: () => string,
    private readonly clock: Clock,
  ) {}

  async ask<T>(request: readonly unknown[], send: () => Promise<T>): Promise<T> {
    const { stored } = this;
    const question = { secret: this.token(), request: JSON.stringify(request), topics: [] };
    const parsed = (found: Recalled | undefined, otherwise?: unknown): T => {
      if (!found) throw otherwise ?? unanswerable();
      return JSON.parse(found.value as string) as T;
    };
    if (stored.outage.isSuspected && (await stored.areNeeded(question))) return parsed(stored.recall(question));
    try {
      const result = await send();
      const former = isEmpty(result) ? stored.former?.peek(question) : undefined;
      if (former) return parsed(former);
      if (!isEmpty(result)) stored.former?.end(question);
      if (!isEmpty(result) || stored.hasResponse(question))
        stored.record(question, { encode: () => JSON.stringify(result), revision: 0, bytes: memoryOf(result) })?.end();
      return result;
    } catch (error) {
      return parsed(stored.outage.isSuspected ? stored.peek(question) : stored.former?.peek(question), error);
    }
  }

  async *watch<Item, Key>(
    from: WatchOptions,
    signal: AbortSignal,
    watched: Watched<Item, Key>,
  ): Watch<WatchEvent<Item, Key>> {
    const { stored } = this;
    const { name: request, topic } = watched;
    const question = { secret: this.token(), request, topics: topic ? [topic] : [], takesRows: true };
    const interruption = new AbortController();
    const interrupt = (): void => interruption.abort(INTERRUPTED);
    const attempt = { watched, question, signal: interruption.signal };
    if (signal.aborted) return;
    signal.addEventListener('abort', interrupt);
    const unfollow = stored.follow(interrupt);
    try {
      if (stored.outage.isSuspected && (await stored.areNeeded(question))) yield* this.duringOutage(attempt, from);
      else if (!attempt.signal.aborted) yield* stored.former ? this.beforeRestore(attempt) : this.recorded(attempt);
    } catch (error) {
      // After any other error, the caller would keep a stored answer that has expired.
      throw from.history === HISTORY && !stored.peek(question) && !attempt.signal.aborted
        ? unanswerable(messageOf(error))
        : error;
    } finally {
      signal.removeEventListener('abort', interrupt);
      unfollow();
    }
  }

  private async *duringOutage<Item, Key>(
    { watched, question, signal }: Attempt<Item, Key>,
    from: WatchOptions,
  ): Watch<WatchEvent<Item, Key>> {
    const { stored } = this;
    // A caller that has followed the servers until now has nothing older than the stored answer.
    if (from.fromRevision && from.history !== HISTORY && stored.isLiveUsable)
      return await stored.outage.over(RECHECK_MS, signal);
    const found = this.recall(question);
    if (!found) throw unanswerable();
    yield snapshotOf(found, watched);
    await stored.outage.over(Math.min(found.validMs, RECHECK_MS), signal);
  }

  /** Nothing tells whether the new cluster reaches another datacenter, other than an attempt. */
  private async *beforeRestore<Item, Key>(attempt: Attempt<Item, Key>): Watch<WatchEvent<Item, Key>> {
    const { stored } = this;
    const { watched, question, signal } = attempt;
    let found = watched.topic && (await stored.former?.find(question));
    try {
      if (!found) return yield* this.recorded(attempt);
    } catch (error) {
      found = stored.former?.peek(question);
      if (!found) throw error;
    }
    yield snapshotOf(found, watched);
    await sleep(this.clock, FORMER_RECHECK_MS, signal);
  }

  private recall(question: Forwarded): Recalled | undefined {
    try {
      return this.stored.recall(question);
    } catch (error) {
      throw error instanceof AccessError ? unanswerable(error.message) : error;
    }
  }

  /** The replica's topics are stored as rows, so this records only what a server sends for this watch alone. */
  private async *recorded<Item, Key>(attempt: Attempt<Item, Key>): Watch<WatchEvent<Item, Key>> {
    const { stored } = this;
    const { watched, question, signal } = attempt;
    let recording: Recording | undefined;
    let items: WatchedItems<Item, Key> | undefined;
    if (signal.aborted) return;
    try {
      // A recording needs all items, so its watch cannot be resumed.
      for await (const event of watched.open(stored.hasResponse(question) ? { fromRevision: 0 } : {}, signal)) {
        // Without a feed, the agent cannot tell whether this comes from a new cluster.
        if (signal.aborted || (stored.outage.isSuspected && event.kind === 'snapshot')) return;
        if (!items && event.kind === 'snapshot' && event.history !== REPLICA)
          items = new WatchedItems(watched, () => undefined);
        items?.apply(event);
        if (items && (recording || !items.isEmpty || stored.peek(question))) {
          stored.noteGiven(question, this.indexOf(event, attempt), true);
          recording ??= stored.record(question, { encode: () => JSON.stringify(items!.current()), revision: 0 });
          recording?.changed(event.revision);
        }
        yield event;
      }
    } finally {
      recording?.end();
    }
  }

  /** Returns the index of the last change. The revision of a snapshot also rises with changes of other things. */
  private indexOf<Item, Key>(event: WatchEvent<Item, Key>, { watched, question }: Attempt<Item, Key>): number {
    if (event.kind !== 'snapshot') return event.upserts.length + event.removals.length > 0 ? event.revision : 0;
    const rows = event.items.flatMap(watched.rowsOf);
    const before = this.stored.peek(question);
    const hasLostRows = before && snapshotOf(before, watched).items.flatMap(watched.rowsOf).length > rows.length;
    return hasLostRows ? event.revision : rows.reduce((last, { modifyIndex }) => Math.max(last, modifyIndex), 0);
  }
}

function snapshotOf<Item, Key>(
  { value, grant }: Recalled,
  { itemsOf }: Watched<Item, Key>,
): WatchEvent<Item, Key> & { kind: 'snapshot' } {
  const items =
    typeof value === 'string' ? (JSON.parse(value) as Item[]) : itemsOf(new VisibleTables(value, grant.authorizer));
  return { kind: 'snapshot', revision: 1, history: HISTORY, items };
}

/** Clients choose the names that have no result, which must not displace the stored answers. */
function isEmpty(result: unknown): boolean {
  if (typeof result !== 'object' || Array.isArray(result)) return result === '';
  const { value } = result as { readonly value?: unknown };
  return value === undefined || (Array.isArray(value) && value.length === 0);
}
