import type { KnownReach } from '@tribune/http-api';
import {
  LOCAL,
  type Caller,
  type Demand,
  type DirectQuery,
  type Forward,
  type Operation,
  type Outcome,
  type Reader,
  type ReadOptions,
} from '@tribune/pipeline';
import { DEFAULT_TENANT, type Tenant } from '@tribune/tenancy';
import { isOtherTenant } from '../core/calls/named-tenant';
import { callTenant, type CallTenant } from './call-tenant';

/** What has been decoded of a call. */
export interface DecodedCall {
  readonly reach: KnownReach;
  readonly isRead: boolean;
  readonly isWait?: boolean | undefined;
  readonly isGateway?: boolean | undefined;
  readonly datacenter: string;
  readonly caller: Caller;
  readonly demand: Demand;
  /** The parts of a tenant that an application names. The agent's own calls have stored names, and none. */
  readonly named: Partial<Tenant> | undefined;
  /** How a client agent tries to answer the call before it asks a server. */
  readonly atAgent?: Operation['atAgent'];
  /** Runs the method on this agent. */
  readonly run: (call: GrpcCall) => unknown;
  /** A client agent answers the call with this query. */
  readonly replicated: DirectQuery<unknown> | undefined;
}

/** A call of the public API, over gRPC or from DNS in the same process, as an operation of the pipeline. */
export class GrpcCall implements Operation {
  readonly reach: KnownReach;
  readonly isRead: boolean;
  readonly datacenter: string;
  readonly caller: Caller;
  hasTenants = false;
  /** Undefined if the call's names are the stored ones already. */
  tenantOfCall: CallTenant | undefined;
  readonly path = '';
  readonly hops = 0;
  readonly shared = undefined;
  readonly rejection = undefined;
  /** The latest query had nothing to wait for. */
  hasReadAtOnce = false;
  readonly decodeWith: Operation['decodeWith'];
  private reader: Reader | undefined;

  constructor(private readonly decoded: DecodedCall) {
    this.reach = decoded.reach;
    this.isRead = decoded.isRead;
    this.datacenter = decoded.datacenter;
    this.caller = decoded.caller;
    const { named, caller } = decoded;
    this.decodeWith =
      named &&
      ((hasTenants) => {
        this.hasTenants = hasTenants;
        this.tenantOfCall = callTenant(named, hasTenants, caller);
      });
  }

  get asksForTenants(): boolean {
    return isOtherTenant(this.decoded.named ?? {});
  }

  get tenant(): Tenant {
    return this.tenantOfCall?.(true) ?? DEFAULT_TENANT;
  }

  get namesTenant(): boolean {
    const { named } = this.decoded;
    return !!named?.partition && !!named.namespace;
  }

  get namesNamespace(): boolean {
    return !!this.decoded.named?.namespace;
  }

  /** Only watches of other datacenters are shared, and their keys have what they watch as the variant. */
  get subject(): string {
    return this.datacenter;
  }

  get isWait(): boolean {
    return this.decoded.isWait === true;
  }

  get isGateway(): boolean {
    return this.decoded.isGateway === true;
  }

  get demand(): Demand {
    return this.decoded.demand;
  }

  get atAgent(): Operation['atAgent'] {
    return this.decoded.replicated ? 'replica' : this.decoded.atAgent;
  }

  handle(reader: Reader): Outcome<unknown> {
    const { run, replicated } = this.decoded;
    this.reader = reader;
    return replicated ? reader(this, replicated, LOCAL) : run(this);
  }

  /** Sends a query through the rest of the pipeline. */
  async read<Response>(query: DirectQuery<Response>, options: ReadOptions): Promise<Response | Forward> {
    const outcome = this.reader!(this, query, options);
    this.hasReadAtOnce = !(outcome instanceof Promise);
    return outcome as Promise<Response | Forward>;
  }
}
