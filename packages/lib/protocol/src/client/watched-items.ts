import { messageOf, sleep, type Clock, type Logger, type Random } from '@tribune/platform';
import { ApiError, isFinal } from '../api/api-error';
import type { InstanceKey, Watch, WatchedInstances, WatchEvent, WatchOptions } from '../api/catalog';
import type { CheckServiceNode } from '@tribune/model';
import { DEFAULT_TENANT, qualify, readable } from '@tribune/tenancy';

export interface WatchCollaborators {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/** One stream of catalog changes. */
export interface WatchHandler<Item, Key> {
  readonly name: string;
  open(from: WatchOptions, signal: AbortSignal): Watch<WatchEvent<Item, Key>>;
  apply(event: WatchEvent<Item, Key>): void;
  /** The stream failed; the items are kept. */
  disconnected?(): void;
  /**
   * The items must no longer be used, because the token was rejected or the agent has no answer. The next event is a snapshot.
   * @default as `disconnected`
   */
  readonly denied?: ((reason: string, isRejected: boolean) => void) | undefined;
}

/** Without a reason, each abort would create an exception with a stack trace. */
const STOPPED = new Error('the watch was stopped');

const BACKOFF_MS_MIN = 50;
const BACKOFF_MS_MAX = 1000;
/** A server may not have a new token yet, so a rejection counts only after the retries of about 0.3 s that lead to this backoff. */
const DENIED_BACKOFF_MS = 400;

const isRejection = (thrown: unknown): boolean =>
  thrown instanceof ApiError && (thrown.code === 'UNAUTHENTICATED' || thrown.code === 'PERMISSION_DENIED');

/** Keeps a watch open until the signal aborts: after an error it resumes from the last revision; the first retry is immediate. */
export async function keepWatching<Item, Key>(
  handler: WatchHandler<Item, Key>,
  { clock, random, logger }: WatchCollaborators,
  signal: AbortSignal,
): Promise<void> {
  let from: WatchOptions = {};
  let backoffMs = 0;
  while (!signal.aborted) {
    try {
      for await (const event of handler.open(from, signal)) {
        handler.apply(event);
        from = { fromRevision: event.revision, history: event.history };
        backoffMs = 0;
      }
      // It also ends when the permissions of the token have changed.
    } catch (thrown) {
      if (signal.aborted) return;
      logger.debug('catalog watch failed', { watch: readable(handler.name), ...from, error: messageOf(thrown) });
      if (!handler.denied || !(isRejection(thrown) || isFinal(thrown))) handler.disconnected?.();
      else if (isFinal(thrown) || backoffMs >= DENIED_BACKOFF_MS) {
        from = {};
        handler.denied(messageOf(thrown), isRejection(thrown));
      }
    }
    if (signal.aborted) return;
    await sleep(clock, backoffMs * (0.5 + random.next() / 2), signal);
    backoffMs = Math.min(Math.max(backoffMs * 2, BACKOFF_MS_MIN), BACKOFF_MS_MAX);
  }
}

/** Queries wait for the first snapshot. Afterwards the data is used even if it is outdated. */
export class FirstSnapshot {
  private isComplete = false;
  private readonly promise: Promise<void>;
  private resolve: () => void = () => undefined;

  constructor() {
    this.promise = new Promise((resolve) => (this.resolve = resolve));
  }

  get arrived(): boolean {
    return this.isComplete;
  }

  complete(): void {
    this.isComplete = true;
    this.resolve();
  }

  wait(): Promise<void> {
    return this.promise;
  }
}

export interface ItemsDescription<Item, Key> {
  /** For example `service/web`; answers depend on this name. */
  readonly name: string;
  readonly open: (from: WatchOptions, signal: AbortSignal) => Watch<WatchEvent<Item, Key>>;
  /** One text per item and its key. */
  readonly idOf: (item: Item) => string;
  readonly idOfKey: (key: Key) => string;
}

/** For watches of instances. */
export const INSTANCE_IDS: Pick<ItemsDescription<CheckServiceNode, InstanceKey>, 'idOf' | 'idOfKey'> = {
  // Neither part can contain a NUL.
  idOf: ({ node, service: { id } }) => `${node.node}\0${id}`,
  idOfKey: ({ node, serviceId }) => `${node}\0${serviceId}`,
};

/** Watches with the same name give the same instances. */
export const watchName = (
  service: string,
  { connect = false, kind = '', tenant = DEFAULT_TENANT }: WatchedInstances,
): string =>
  kind === '' ? `${connect ? 'connect' : 'service'}/${service.toLowerCase()}` : `kind/${qualify(tenant, kind)}`;

/** The current result of one watch. */
export class WatchedItems<Item, Key> implements WatchHandler<Item, Key> {
  readonly first = new FirstSnapshot();
  /** For whoever closes watches that are not used: set by each use. */
  used = true;
  private readonly items = new Map<string, Item>();
  private readonly aborter = new AbortController();
  private list: readonly Item[] | undefined;

  constructor(
    private readonly description: ItemsDescription<Item, Key>,
    private readonly changed: () => void,
    readonly denied?: (reason: string, isRejected: boolean) => void,
  ) {}

  get name(): string {
    return this.description.name;
  }

  get isEmpty(): boolean {
    return this.items.size === 0;
  }

  start(collaborators: WatchCollaborators): Promise<void> {
    return keepWatching(this, collaborators, this.aborter.signal);
  }

  stop(): void {
    this.aborter.abort(STOPPED);
  }

  current(): readonly Item[] {
    return (this.list ??= [...this.items.values()]);
  }

  open(from: WatchOptions, signal: AbortSignal): Watch<WatchEvent<Item, Key>> {
    return this.description.open(from, signal);
  }

  apply(event: WatchEvent<Item, Key>): void {
    const { idOf, idOfKey } = this.description;
    if (event.kind === 'snapshot') {
      this.items.clear();
      for (const item of event.items) this.items.set(idOf(item), item);
      this.first.complete();
    } else {
      for (const key of event.removals) this.items.delete(idOfKey(key));
      for (const item of event.upserts) this.items.set(idOf(item), item);
    }
    this.list = undefined;
    this.changed();
  }
}
