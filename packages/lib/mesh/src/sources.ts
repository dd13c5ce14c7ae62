import type { CheckServiceNode } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';

/** What the state of a proxy is made from. */
export interface Sources {
  readonly tables: ReadTables;
  /** A proxy reads the exported services and the gateways of other partitions here, whatever its token may read. @default `tables` */
  readonly allTables?: ReadTables;
  /** What the token of the proxy may read. @default everything */
  readonly access?: ProxyAccess | undefined;
  /** A value that changes with every change of the tables. With it, shared results are checked once for all proxies. */
  readonly revision?: number | object | undefined;
  /**
   * Lists of endpoints are replaced in states that were returned earlier, which saves computing these again. See
   * `refreshLiveValues`. @default false
   */
  readonly isLive?: boolean;
  /** Of the tables. */
  readonly datacenter: string;
  /** Whether a service may connect to another when no intention says anything. */
  readonly isAllowedByDefault: boolean;
  /** Compiles the filter expression of a subset. Throws when the expression is wrong. */
  readonly compileFilter: (expression: string) => (instance: CheckServiceNode) => boolean;
  /** What the names of DNS end with. @default consul */
  readonly dnsDomains?: readonly string[];
  /** `address:port` of the DNS servers for all other names. @default none */
  readonly dnsRecursors?: readonly string[];
  /** Without it, there is only this datacenter. */
  readonly remote?: RemoteDatacenters | undefined;
}

export interface ProxyAccess {
  /** Shared results depend on this. For the proxy's partition, it must be the same in all sources with the same `tables`. */
  readsCatalog(resource: 'service' | 'node', name: StoredName): boolean;
  /** Proxies with the same `tables` can differ in this, so it must be a part of the key of a result that depends on it. */
  readsEntry(kind: string, name: StoredName): boolean;
}

/** An input that is undefined until its source has answered. Treating that as empty would remove what a running proxy uses. */
export type MaybeKnown<T> = T | undefined;

/** What the other datacenters have answered, and prepared queries. */
export interface RemoteDatacenters {
  readonly names: MaybeKnown<readonly string[]>;
  answer(question: RemoteQuestion): MaybeKnown<readonly CheckServiceNode[]>;
}

/** Which instances there accept mesh traffic for a service, or are found by a prepared query, or which mesh gateways there are. */
export interface RemoteQuestion {
  readonly datacenter: string;
  readonly service: StoredName | typeof GATEWAYS;
  /** `service` is the name of a prepared query. Also the own datacenter can be asked then. @default false */
  readonly isQuery?: boolean;
  /** The instances of the service themselves. @default what accepts mesh traffic for it */
  readonly isDirect?: boolean;
}

export const GATEWAYS = Symbol('mesh gateways');
