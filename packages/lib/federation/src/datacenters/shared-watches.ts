import { ApiError, type Watch, type WatchEvent } from '@tribune/protocol';
import { BoundedMap, declareSize } from '@tribune/platform';
import { memoryOf } from '@tribune/state-store';

/** Something of another datacenter that can be watched. */
export interface RemoteSubject<Item, Key> {
  /** Watches with the same name show the same. */
  readonly name: string;
  readonly open: (signal: AbortSignal) => Watch<WatchEvent<Item, Key>>;
  /** One text per item and its key. */
  readonly idOf: (item: Item) => string;
  readonly idOfKey: (key: Key) => string;
}

/** Changes that wait for a slow watcher. With more it gets a snapshot instead. */
const BACKLOG_MAX = 2_048;
const BACKLOG_BYTES_MAX = declareSize({ name: 'federation.watchBacklogBytes', default: 4 << 20, min: 1_024 });

/** Watches of other datacenters. Those of the same thing share one subscription, which ends with the last of them. */
export class SharedWatches {
  private readonly running = new BoundedMap<string, SharedWatch<unknown, unknown>>({
    sizeMax: Infinity,
    isPinned: () => true,
  });

  get size(): number {
    return this.running.size;
  }

  /** Begins with a snapshot. Ends, or fails, together with the subscription. */
  async *watch<Item, Key>(
    subject: RemoteSubject<Item, Key>,
    signal: AbortSignal,
  ): AsyncGenerator<WatchEvent<Item, Key>> {
    const known = this.running.get(subject.name) as unknown as SharedWatch<Item, Key> | undefined;
    yield* (known ?? this.add(subject)).follow(signal);
  }

  private add<Item, Key>(subject: RemoteSubject<Item, Key>): SharedWatch<Item, Key> {
    const { name } = subject;
    if (!this.running.makeRoomForKey(name))
      throw new ApiError({ code: 'RESOURCE_EXHAUSTED' }, 'too many long names are watched in other datacenters');
    const added: SharedWatch<Item, Key> = new SharedWatch(subject, () => {
      if (this.running.get(name) === (added as unknown)) this.running.delete(name);
    });
    this.running.set(name, added as unknown as SharedWatch<unknown, unknown>);
    return added;
  }
}

/** How far one watcher has come. */
class Place<Item, Key> {
  private readonly backlog: { readonly event: WatchEvent<Item, Key>; readonly bytes: number }[] = [];
  private bytes = 0;
  needsSnapshot = true;
  wake: () => void = () => undefined;

  /** @param bytesOf is called only if the watcher is behind */
  add(event: WatchEvent<Item, Key>, bytesOf: () => number): void {
    // The snapshot will contain it.
    if (!this.needsSnapshot) {
      const bytes = this.backlog.length > 0 ? bytesOf() : 0;
      this.backlog.push({ event, bytes });
      this.bytes += bytes;
    }
    if (this.backlog.length > BACKLOG_MAX || BACKLOG_BYTES_MAX.isExceededBy(this.bytes)) {
      this.backlog.length = this.bytes = 0;
      this.needsSnapshot = true;
    }
    this.wake();
  }

  take(): WatchEvent<Item, Key> | undefined {
    const next = this.backlog.shift();
    this.bytes -= next?.bytes ?? 0;
    return next?.event;
  }
}

class SharedWatch<Item, Key> {
  private readonly items = new Map<string, Item>();
  private readonly places = new Set<Place<Item, Key>>();
  private readonly closing = new AbortController();
  private last: Pick<WatchEvent<Item, Key>, 'revision' | 'history' | 'missingPermission'> | undefined;
  private isReading = false;
  private ending: { readonly error?: unknown } | undefined;

  constructor(
    private readonly subject: RemoteSubject<Item, Key>,
    private readonly ended: () => void,
  ) {}

  async *follow(signal: AbortSignal): AsyncGenerator<WatchEvent<Item, Key>> {
    const place = new Place<Item, Key>();
    this.places.add(place);
    if (!this.isReading) void this.read();
    const wake = (): void => place.wake();
    signal.addEventListener('abort', wake, { once: true });
    try {
      while (!signal.aborted) {
        const event = this.nextFor(place);
        if (event) yield event;
        else if (this.ending) return this.finish(this.ending);
        else await new Promise<void>((resolve) => (place.wake = resolve));
      }
    } finally {
      signal.removeEventListener('abort', wake);
      this.places.delete(place);
      if (this.places.size === 0) this.close();
    }
  }

  private finish(ending: { readonly error?: unknown }): void {
    if (ending.error !== undefined) throw ending.error;
  }

  private nextFor(place: Place<Item, Key>): WatchEvent<Item, Key> | undefined {
    if (!place.needsSnapshot) return place.take();
    if (!this.last) return undefined;
    place.needsSnapshot = false;
    return { kind: 'snapshot', ...this.last, items: [...this.items.values()] };
  }

  private async read(): Promise<void> {
    this.isReading = true;
    try {
      for await (const event of this.subject.open(this.closing.signal)) this.take(event);
      this.ending = {};
    } catch (error) {
      this.ending = { error };
    }
    this.ended();
    for (const place of this.places) place.wake();
  }

  private take(event: WatchEvent<Item, Key>): void {
    const { idOf, idOfKey } = this.subject;
    if (event.kind === 'snapshot') this.items.clear();
    else for (const key of event.removals) this.items.delete(idOfKey(key));
    for (const item of event.kind === 'snapshot' ? event.items : event.upserts) this.items.set(idOf(item), item);
    this.last = { revision: event.revision, history: event.history, missingPermission: event.missingPermission };
    let bytes: number | undefined;
    for (const place of this.places) place.add(event, () => (bytes ??= memoryOf(event)));
  }

  /** A watch that comes now needs a new subscription. */
  private close(): void {
    this.ended();
    this.closing.abort();
  }
}
