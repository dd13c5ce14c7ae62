import type { ServiceBalancer } from '../balancing/service-balancer';
import { balance, type BalanceOptions } from '../balancing/service-balancers';
import { follow } from '../transport/follow';
import { retried } from '../transport/retry';
import type { Transport } from '../transport/transport';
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

  instances(name: string, query: InstanceQuery = {}): Promise<Instance[]> {
    const { settings, catalog } = this.transport;
    return retried(settings, () => catalog.instances(name, query), { isRepeatable: true, signal: query.signal });
  }

  /** The complete list, now and after each change, until the signal is aborted. Lost connections only delay it. */
  watch(name: string, query: InstanceQuery = {}): AsyncIterable<Instance[]> {
    const { settings, catalog } = this.transport;
    return follow(settings, catalog.watch(name, query), query.signal);
  }

  /** Spreads requests over the healthy instances. It follows them until it is closed. */
  balance(name: string, options?: BalanceOptions): ServiceBalancer {
    return balance(this, name, options);
  }
}
