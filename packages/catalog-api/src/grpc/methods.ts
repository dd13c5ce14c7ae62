import { reachOf, type KnownReach, type Reach, type RequestCategory } from '@tribune/http-api';
import type { Forward, Operation } from '@tribune/pipeline';
import type {
  CatalogApi,
  InDatacenter,
  InstancesQuery,
  KvApi,
  LeaseApi,
  LocalCalls,
  NodesQuery,
  PageOptions,
  ReadOptions,
  SessionApi,
} from '@tribune/protocol';
import type { Local } from '@tribune/tenancy';

/** What the pipeline needs to know of a gRPC method. */
export interface Method<Args extends readonly unknown[] = never> {
  readonly reach: KnownReach;
  readonly isRead: boolean;
  readonly isWatch?: boolean;
  /** A call can wait indefinitely, so it leaves the pipeline as soon as it has started, like a watch. */
  readonly isWait?: boolean;
  /** A call can still have to wait after a first query that has not. */
  readonly hasSeveralQueries?: boolean;
  /** Returns how a client agent can answer a call without the API of a server, as it does over HTTP. */
  readonly atAgent?: (...args: Args) => Operation['atAgent'];
  /** Returns the size of the values that a call writes. */
  readonly bytes?: (...args: Args) => number;
  /** Returns the argument that can name another datacenter. */
  readonly place?: (...args: Args) => InDatacenter | undefined;
}

/** A new method of an API does not compile without its row. */
export type Methods<Api> = {
  readonly [Name in keyof Api]: Api[Name] extends (...args: infer Args) => unknown ? Method<Args> : never;
};

/** The methods of an API at a client agent, which can find that it lacks the rows. */
export type Forwarding<Api> = {
  [Name in keyof Api]: Api[Name] extends (...args: infer Args) => Promise<infer Result>
    ? (...args: Args) => Promise<Result | Forward>
    : Api[Name];
};

const reach = (given: Reach): KnownReach => reachOf('GET', { summary: '', ...given });
const write = (given: Reach = {}) => ({ reach: reach(given), isRead: false });
const read = (limitedAs: RequestCategory) => ({ reach: reach({ limitedAs }), isRead: true });
const proposal = () => 'proposal' as const;
const watch = () => ({ ...read('Subscribe'), isWatch: true });

const withoutAcls = () => 'withoutAcls' as const;

/** Servers keep the lists that are paged. */
const unlessPaged = ({ page }: PageOptions = {}): Operation['atAgent'] => (page ? undefined : 'withoutAcls');

/** The client of a stale list relies on it during an outage, also with ACLs. */
const ofList = (options: ReadOptions & PageOptions): Operation['atAgent'] =>
  options.consistency === 'stale' && !options.page ? 'replica' : unlessPaged(options);

const ofNodes = (query: Local<NodesQuery> = {}): Operation['atAgent'] =>
  query.node === undefined ? unlessPaged(query) : ofList(query);

function ofInstances(query: Local<InstancesQuery>): Operation['atAgent'] {
  if ((query.peer ?? query.samenessGroup ?? query.exportedTo) !== undefined) return undefined;
  return query.service === '' || query.ingress || query.apiGateway ? unlessPaged(query) : ofList(query);
}

export const CATALOG_METHODS: Methods<LocalCalls<CatalogApi>> = {
  register: { ...write(), place: ({ node }) => node },
  deregister: { ...write(), place: (deregistration) => deregistration },
  listServices: { ...read('Catalog'), atAgent: unlessPaged, place: (options) => options },
  listNodes: { ...read('Catalog'), atAgent: ofNodes, place: (options) => options },
  instances: {
    ...read('Health'),
    place: (query) => query,
    atAgent: ofInstances,
  },
  executeQuery: {
    ...read('PreparedQuery'),
    hasSeveralQueries: true,
    atAgent: withoutAcls,
    place: (execution) => execution,
  },
  virtualAddress: { ...read('Catalog'), atAgent: withoutAcls },
  listDatacenters: read('Catalog'),
  watch: { ...watch(), place: (_service, options) => options },
  watchServices: { ...watch(), place: (options) => options },
  watchNodes: { ...watch(), place: (options) => options },
};

const READING_VERB = /^(?:get|check)/;

export const KV_METHODS: Methods<LocalCalls<KvApi>> = {
  get: {
    ...read('KV'),
    atAgent: (_key, options) => (options?.revision ? undefined : 'replica'),
  },
  list: { ...read('KV'), atAgent: ofList },
  listKeys: { ...read('KV'), atAgent: ofList },
  history: read('KV'),
  put: { ...write(), atAgent: proposal, bytes: ({ value }) => value.length },
  delete: { ...write(), atAgent: proposal },
  txn: {
    ...write({ limitedAs: 'Txn' }),
    atAgent: (operations) => (operations.every(({ verb }) => READING_VERB.test(verb)) ? 'withoutAcls' : undefined),
    bytes: (operations) => operations.reduce((sum, one) => sum + ('value' in one ? one.value.length : 0), 0),
  },
  watch: watch(),
};

/** A client agent's copy of the state does not have all leases and sessions. */
const AT_SERVERS = write({ answeredBy: 'servers' });
const RENEWAL = write({ answeredBy: 'servers', isRenewal: true });

export const LEASE_METHODS: Methods<LocalCalls<LeaseApi>> = {
  register: AT_SERVERS,
  renew: RENEWAL,
  release: AT_SERVERS,
  suspend: AT_SERVERS,
};

export const SESSION_METHODS: Methods<SessionApi> = {
  create: AT_SERVERS,
  renew: RENEWAL,
  destroy: AT_SERVERS,
  get: { reach: reach({ answeredBy: 'servers', limitedAs: 'Session' }), isRead: true },
  lock: {
    ...write({ answeredBy: 'servers', limitedAs: 'KV' }),
    isWait: true,
    atAgent: proposal,
    bytes: ({ value }) => value.length,
  },
  unlock: { ...AT_SERVERS, atAgent: proposal },
};
