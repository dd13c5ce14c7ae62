import { AccessError, VisibleTables } from '@tribune/acl';
import { messageOf } from '@tribune/platform';
import {
  ApiError,
  WatchedItems,
  type ItemsDescription,
  type Watch,
  type WatchEvent,
  type WatchOptions,
} from '@tribune/protocol';
import {
  ReplicaError,
  type GivenResponse,
  type Question,
  type Recalled,
  type Recording,
  type ShownRow,
  type StoredAnswers,
} from '@tribune/replica';
import { memoryOf, type ReadTables } from '@tribune/state-store';

/** No server has this history, so a watch that moves to one starts with a snapshot there. */
const HISTORY = 'stored';
/** The history of a watch that the agent's replica serves. */
const REPLICA = 'replica';
/** A watch of a stored answer looks at the wall clock again after this time, since timers stand still in a suspension. */
const RECHECK_MS = 30_000;
/** Without a reason, each abort would create an exception with a stack trace. */
const INTERRUPTED = new Error('the watch begins again');

interface Watched<Item, Key> extends ItemsDescription<Item, Key> {
  readonly question: Pick<Question, 'topics' | 'place' | 'subject' | 'shows' | 'listing' | 'revise'>;
  readonly itemsOf: (tables: ReadTables) => readonly Item[];
  readonly rowsOf: (item: Item) => readonly (ShownRow & { readonly modifyIndex: number })[];
}

/** How the result of a call is compared with other answers. */
export interface Asked<T> {
  readonly question?: Pick<Question, 'place' | 'shows' | 'query' | 'limit' | 'revise'>;
  readonly shownIn?: (result: T) => Pick<GivenResponse, 'revision' | 'rows' | 'isWhole'> | undefined;
}

/** One attempt of a watch. Its caller opens the next one when it ends. */
interface Attempt<Item, Key> {
  readonly watched: Watched<Item, Key>;
  readonly question: Question;
  readonly signal: AbortSignal;
}

const unanswerable = (reason = 'no server responds, and no answer is stored'): ApiError =>
  new ApiError({ code: 'UNAVAILABLE', isFinal: true }, reason);

/** The caller has followed the servers until now, and has nothing older than the stored answer. */
const KEPT = Symbol();

/** Converts between DNS's calls of the catalog and the stored answers. Their rule decides when one is given. */
export class StoredSource {
  constructor(
    private readonly stored: StoredAnswers,
    private readonly token: () => string,
  ) {}

  async ask<T>(request: readonly unknown[], send: () => Promise<T>, asked: Asked<T> = {}): Promise<T> {
    const { stored } = this;
    const { rule } = stored;
    const question = { ...this.questionOf(JSON.stringify(request)), ...asked.question };
    const parsed = ({ value }: Recalled): T => JSON.parse(value as string) as T;
    const first = rule.isInDoubt ? await this.choose<never>(question, () => undefined) : undefined;
    if (first) return parsed(first);
    try {
      const result = await send();
      const former = isEmpty(result) ? await rule.insteadOf(question, 'absence') : undefined;
      if (former) return parsed(former);
      stored.keep(question, {
        index: 0,
        isEmpty: isEmpty(result),
        encode: () => JSON.stringify(result),
        bytes: memoryOf(result),
        ...asked.shownIn?.(result),
      });
      return result;
    } catch (error) {
      const found = await rule.insteadOf(question, 'failure');
      if (!found) throw error;
      return parsed(found);
    }
  }

  async *watch<Item, Key>(
    from: WatchOptions,
    signal: AbortSignal,
    watched: Watched<Item, Key>,
  ): Watch<WatchEvent<Item, Key>> {
    const { stored } = this;
    const question = { ...this.questionOf(watched.name), ...watched.question };
    const interruption = new AbortController();
    const interrupt = (): void => interruption.abort(INTERRUPTED);
    const attempt = { watched, question, signal: interruption.signal };
    if (signal.aborted) return;
    signal.addEventListener('abort', interrupt);
    const unfollow = stored.follow(interrupt);
    try {
      // The gateway takes another datacenter for lost unless each watch of it gets an event.
      const keeps = !question.place && Boolean(from.fromRevision) && from.history !== HISTORY;
      yield* this.attempt(attempt, keeps);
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

  private async *attempt<Item, Key>(attempt: Attempt<Item, Key>, hasItems: boolean): Watch<WatchEvent<Item, Key>> {
    const { rule } = this.stored;
    const { watched, question, signal } = attempt;
    let chosen = rule.isInDoubt
      ? await this.choose<typeof KEPT>(question, (isOutage) => (isOutage && hasItems ? KEPT : undefined))
      : undefined;
    try {
      if (!chosen) return yield* this.recorded(attempt);
    } catch (error) {
      // Nothing tells whether a new cluster reaches another datacenter, other than an attempt.
      chosen = await rule.insteadOf(question, 'refusal');
      if (!chosen) throw error;
    }
    if (chosen !== KEPT) yield snapshotOf(chosen, watched);
    await rule.stays(question, Math.min(chosen === KEPT ? Infinity : chosen.validMs, RECHECK_MS), signal);
  }

  private questionOf(request: string): Question {
    return {
      secret: this.token(),
      request,
      isDiscovery: true,
      topics: [],
      ageMsMax: Infinity,
      takesRows: true,
      isDns: true,
    };
  }

  /** A refusal is final, so that the gateway drops what it has. */
  private async choose<Live>(question: Question, live: (isOutage: boolean) => Live | undefined) {
    try {
      return await this.stored.rule.choose(question, live);
    } catch (error) {
      if (error instanceof ReplicaError) throw unanswerable();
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
        if (items && !event.missingPermission) stored.noteListing(question, event.revision, true);
        if (items && (recording || !items.isEmpty || stored.peek(question))) {
          stored.noteGiven(question, this.indexOf(event, attempt), true);
          recording ??= stored.record(question, {
            encode: () => JSON.stringify(items!.current()),
            rows: () => items!.current().flatMap(watched.rowsOf),
            revision: 0,
          });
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
