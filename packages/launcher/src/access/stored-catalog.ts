import { AccessError, VisibleTables } from '@tribune/acl';
import {
  ApiError,
  INSTANCE_IDS,
  WatchedItems,
  type CatalogApi,
  type ItemsDescription,
  type Topic,
  type Watch,
  type WatchEvent,
  type WatchOptions,
} from '@tribune/protocol';
import type { Recalled, Recording, StoredAnswers } from '@tribune/replica';
import { serviceHealth, type ReadTables } from '@tribune/state-store';

/** No server has this history, so a watch that moves to one starts with a snapshot there. */
const HISTORY = 'stored';
/** A watch of a stored answer looks at the wall clock again after this time, since timers stand still in a suspension. */
const RECHECK_MS = 30_000;

interface Watched<Item, Key> extends Omit<ItemsDescription<Item, Key>, 'open'> {
  /** The topic of this datacenter that has the items. */
  readonly topic: Topic | undefined;
  readonly itemsOf: (tables: ReadTables) => readonly Item[];
  readonly open: () => Watch<WatchEvent<Item, Key>>;
}

const unanswerable = (reason = 'no server responds, and no answer is stored'): ApiError =>
  new ApiError({ code: 'UNAVAILABLE', isFinal: true }, reason);

/** The catalog for a client agent's DNS. While no server responds, it gives the stored answers, and fails at once without one. */
export function storedCatalog(catalog: CatalogApi, token: () => string, stored: StoredAnswers | undefined): CatalogApi {
  if (!stored) return catalog;
  const source = new StoredSource(stored, token);
  const methods: Partial<CatalogApi> = {
    watch(service, options, signal) {
      const { connect = false, datacenter } = options;
      return source.watch(options, signal, {
        name: JSON.stringify(['watch', service, connect, datacenter]),
        topic: datacenter ? undefined : { kind: 'service', service },
        itemsOf: (tables) => serviceHealth(tables, service, { connect }).value,
        open: () => catalog.watch(service, options, signal),
        ...INSTANCE_IDS,
      });
    },
    watchNodes(options, signal) {
      const { node, datacenter } = options;
      if (node === undefined) return catalog.watchNodes(options, signal);
      return source.watch(options, signal, {
        name: JSON.stringify(['watchNodes', node, datacenter]),
        topic: datacenter ? undefined : { kind: 'node', node },
        itemsOf: ({ nodes }) => [nodes.get(node) ?? []].flat(),
        open: () => catalog.watchNodes(options, signal),
        idOf: (item) => item.node.toLowerCase(),
        idOfKey: (name) => name.toLowerCase(),
      });
    },
    executeQuery: (query) => source.ask(['executeQuery', query], () => catalog.executeQuery(query)),
    instances: (query) => source.ask(['instances', query], () => catalog.instances(query)),
    listNodes: (options) => source.ask(['listNodes', options], () => catalog.listNodes(options)),
    listDatacenters: () => source.ask(['listDatacenters'], () => catalog.listDatacenters()),
    virtualAddress: (...name) => source.ask(['virtualAddress', name], () => catalog.virtualAddress(...name)),
  };
  return Object.assign(Object.create(catalog) as CatalogApi, methods);
}

class StoredSource {
  constructor(
    private readonly stored: StoredAnswers,
    private readonly token: () => string,
  ) {}

  async ask<T>(request: readonly unknown[], send: () => Promise<T>): Promise<T> {
    const { stored } = this;
    const [token, name] = [this.token(), JSON.stringify(request)];
    if (stored.outage.isSuspected && (await stored.areNeeded())) {
      const found = stored.response(token, name);
      if (!found) throw unanswerable();
      return JSON.parse(found.value) as T;
    }
    const result = await send();
    if (!isEmpty(result) || stored.hasResponse(token, name))
      stored.record(token, name, () => JSON.stringify(result)).end();
    return result;
  }

  async *watch<Item, Key>(
    from: WatchOptions,
    signal: AbortSignal,
    watched: Watched<Item, Key>,
  ): Watch<WatchEvent<Item, Key>> {
    const { stored } = this;
    // A caller that has followed the servers until now has nothing older than the stored answer.
    const hasItems = Boolean(from.fromRevision) && from.history !== HISTORY;
    if (hasItems || !stored.outage.isSuspected || !(await stored.areNeeded())) return yield* this.recorded(watched);
    const found = this.recall(watched);
    if (!found) throw unanswerable();
    yield { kind: 'snapshot', revision: 1, history: HISTORY, items: found.value };
    await stored.outage.over(Math.min(found.validMs, RECHECK_MS), signal);
  }

  /** Returns the newer one of the stored rows and the stored response. */
  private recall<Item, Key>({ name, topic, itemsOf }: Watched<Item, Key>): Recalled<readonly Item[]> | undefined {
    try {
      const rows = topic && this.stored.rows(this.token(), [topic]);
      const response = this.stored.response(this.token(), name);
      if (response && !(rows && rows.ageMs <= response.ageMs))
        return { ...response, value: JSON.parse(response.value) as Item[] };
      return rows && { ...rows, value: itemsOf(new VisibleTables(rows.value, rows.grant.authorizer)) };
    } catch (error) {
      throw error instanceof AccessError ? unanswerable(error.message) : error;
    }
  }

  /** The replica's topics are stored as rows, so this records only what a server sends for this watch alone. */
  private async *recorded<Item, Key>(watched: Watched<Item, Key>): Watch<WatchEvent<Item, Key>> {
    const { stored } = this;
    const { name, topic } = watched;
    const token = this.token();
    let recording: Recording | undefined;
    let items: WatchedItems<Item, Key> | undefined;
    try {
      for await (const event of watched.open()) {
        if (!items && event.kind === 'snapshot' && !(topic && stored.areInView([topic])))
          items = new WatchedItems(watched, () => recording?.changed());
        items?.apply(event);
        if (items && !recording && (!items.isEmpty || stored.hasResponse(token, name)))
          recording = stored.record(token, name, () => JSON.stringify(items!.current()));
        yield event;
      }
    } finally {
      recording?.end();
    }
  }
}

/** Clients choose the names that have no result, which must not displace the stored answers. */
function isEmpty(result: unknown): boolean {
  if (typeof result !== 'object' || Array.isArray(result)) return result === '';
  const { value } = result as { readonly value?: unknown };
  return value === undefined || (Array.isArray(value) && value.length === 0);
}
