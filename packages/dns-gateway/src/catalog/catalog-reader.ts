import type { Startable } from '@tribune/platform';
import type { CheckServiceNode, Node } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';

/** The source of an answer: answers are dropped when `dependency` changes, and `touch.used` keeps its watch open. */
export interface Source {
  readonly dependency: string;
  readonly touch?: { used: boolean };
}

/** A change of this dependency invalidates all cached answers, although none lists it among its sources. */
export const WHOLE_CATALOG = 'catalog';

/** A result from memory, or the data that must arrive first. */
export type Lookup<T> =
  | { readonly kind: 'known'; readonly value: T; readonly sources: readonly Source[] }
  | { readonly kind: 'awaited'; readonly until: Promise<void> }
  | { readonly kind: 'unreachable' };

/** The catalog in memory, for resolvers. Names are case-insensitive. */
export interface CatalogReader {
  /** The connection to the catalog is lost, so a name that is missing from memory may exist. @default false */
  readonly isCutOff?: boolean;
  node(name: StoredName): Lookup<Node | undefined>;
  /** Whether a node's name ends with a dot and this name: `b` with a node `a.b`. */
  isAboveNode(name: string): Lookup<boolean>;
  nodeWithAddress(address: Uint8Array): Lookup<Node | undefined>;
  /** Regardless of health; undefined if there is no service with this name. */
  instances(name: StoredName): Lookup<readonly CheckServiceNode[] | undefined>;
  /** Connect proxies and Connect-native instances of the service. */
  connectInstances(name: StoredName): Lookup<readonly CheckServiceNode[]>;
}

/** A reader that follows the changes of the catalog. */
export interface CatalogMirror extends CatalogReader, Startable {
  /** The first snapshot has arrived. */
  readonly loaded: boolean;
  /** Whether it holds anything that the catalog has sent. */
  readonly hasData: boolean;
  /** Number of open watches. */
  readonly watchCount: number;
}
