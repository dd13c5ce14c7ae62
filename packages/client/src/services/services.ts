import type { ServiceBalancer } from '../balancing/service-balancer';
import { balance, type BalanceOptions } from '../balancing/service-balancers';
import { follow, mapped } from '../transport/follow';
import { retried } from '../transport/retry';
import type { Listing, Transport } from '../transport/transport';
import { denialOf, seesNone } from './hidden-instances';
import type { Instance } from './instance';
import { Registration, type RegisterOptions } from './registration';

export interface InstanceQuery {
  /** Only instances whose checks all pass. Default: true. */
  readonly passing?: boolean;
  /** Only instances that have all these tags. */
  readonly tags?: readonly string[];
  /** Sorts by network distance from this node; `_agent`: from the agent that answers. It needs HTTP. */
  readonly near?: string;
  readonly datacenter?: string;
  /** Default: the namespace of the client. */
  readonly namespace?: string;
  /** Default: the partition of the client. A service of another partition must be exported to this one. */
  readonly partition?: string;
  readonly signal?: AbortSignal;
}

export class Services {
  constructor(private readonly transport: Transport) {}

  /** Resolves when the instance is in the catalog, where it stays until it is released or this process ends. */
  register(options: RegisterOptions): Promise<Registration> {
    return Registration.create(this.transport, options);
  }

  /** Rejects with `FORBIDDEN` instead of finding no instance because the token lacks a permission. */
  async instances(name: string, query: InstanceQuery = {}): Promise<Instance[]> {
    const { settings, catalog } = this.transport;
    const read = (): Promise<Listing<Instance>> => catalog.instances(name, query);
    const listing = await retried(settings, read, { isRepeatable: true, signal: query.signal });
    const denial = denialOf(name, listing);
    if (denial && (listing.isFiltered || seesNone(listing))) throw denial;
    if (denial) settings.onWarning(denial);
    return listing.rows;
  }

  /**
   * The complete list, now and after each change, until the signal is aborted. Lost connections only delay it. It fails at its start
   * where `instances` does. Later, `onWarning` gets the missing permission.
   */
  watch(name: string, query: InstanceQuery = {}): AsyncIterable<Instance[]> {
    const { settings, catalog } = this.transport;
    let last: readonly Instance[] | undefined;
    const rowsOf = async (listing: Listing<Instance>): Promise<Instance[]> => {
      const denial = denialOf(name, listing);
      if (denial && seesNone(listing)) throw denial;
      // Only a single read tells over both transports whether instances are hidden.
      if (denial && !last) await this.instances(name, query);
      else if (denial && last?.length) settings.onWarning(denial);
      return (last = listing.rows);
    };
    return follow(settings, mapped(catalog.watch(name, query), rowsOf), query.signal);
  }

  /** Spreads requests over the healthy instances. It follows them until it is closed. */
  balance(name: string, options?: BalanceOptions): ServiceBalancer {
    return balance(this, name, options);
  }
}
