import type { KnownReach } from '@tribune/http-api';
import type { Question } from '@tribune/replica';
import type { Tenant } from '@tribune/tenancy';
import type { Caller } from './caller';
import type { Guards } from './guards';
import type { Outcome } from './outcome';
import type { Query, ReadOptions } from './query';

/** A request after its interface has decoded it. The stages know nothing else about a request. */
export interface Operation<Response = unknown> {
  /** The metadata of the route: who may answer it, and how it is limited. */
  readonly reach: KnownReach;
  /** The route only reads, whatever the request's arguments. */
  readonly isRead: boolean;
  /** It reads the rate limits themselves. */
  readonly readsLimits?: boolean;
  /** The token and the origin. */
  readonly caller: Caller;
  /** Throws if the request names an invalid tenant, or leaves the tenant to a token that does not exist. */
  readonly tenant: Tenant;
  /** The request names its partition and its namespace, so that of its token does not matter. @default false */
  readonly namesTenant?: boolean;
  /** @default false */
  readonly namesNamespace?: boolean;
  /** Whether names are parsed with their tenants. If not, {@link tenant} is the default one, whatever the token. */
  readonly hasTenants: boolean;
  /** The decoded path of an HTTP request, and '' on other interfaces. */
  readonly path: string;
  /** Everything that the request says about the content of its response, in a canonical form. */
  readonly subject: string;
  /** The datacenter that the request names, or '' for this one. */
  readonly datacenter: string;
  /** The number of other datacenters that have forwarded the request. */
  readonly hops: number;
  /** What the request is about, if the primary datacenter keeps it for all others. */
  readonly shared: KnownReach['shared'];
  /** How a client agent can serve the request itself. It is what the description says, unless the arguments rule that out. */
  readonly atAgent: KnownReach['atAgent'];
  /** What a client agent stores its answer under. @default it is not stored */
  readonly question?: Question | undefined;
  /** The response to a request that the interface has found invalid. */
  readonly rejection: Response | undefined;
  /** Sets {@link hasTenants}, before the handler runs. An operation without it has stored names. */
  readonly decodeWith?: ((hasTenants: boolean) => void) | undefined;
  /** The request means something else, or is refused, while tenants are off. @default false */
  readonly asksForTenants?: boolean;
  /** The response to it while they are off. */
  readonly refusalWithoutTenants?: Response | undefined;
  /** Returns whether a response holds resources until it is sent, so that it must not be dropped. @default none does */
  isStream?(response: unknown): boolean;
  /** The operation is repeated after its wait, and does not block again. */
  hasWaited?: boolean;
  /** What the request asks of this process. Without it, the request is an agent's own, and is not counted. */
  readonly demand?: Demand;
  /** Parses the arguments and does the work. The handler reads the state through `reader`, and waits or streams through `guards`. */
  handle(reader: Reader, guards: Guards): Outcome<Response>;
}

/** What the stage `fairness` needs to know of a request. */
export interface Demand {
  /** These name the kind of request in reports. Neither may contain anything that the client has chosen. */
  readonly method: string;
  readonly route: string;
  /** The request never waits for a share, because it keeps something alive or lets an operator see what happens. */
  readonly goesFirst: boolean;
  readonly bodyBytes: number;
  /** False if the body stays in the connection until the handler reads it. */
  readonly isBodyInMemory: boolean;
  /** The client has left. */
  readonly isOver: boolean;
}

/** Sends a query through the stages that follow the handler. */
export type Reader = <Response>(
  operation: Operation,
  query: Query<Response>,
  options: ReadOptions,
) => Outcome<Response>;
