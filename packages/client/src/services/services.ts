import type { ApiPath, ServiceHealth } from '../api/types';
import type { ServiceBalancer } from '../balancing/service-balancer';
import { balance, type BalanceOptions } from '../balancing/service-balancers';
import type { Answer } from '../transport/answer';
import { follow } from '../transport/follow';
import { pathOf, type Request } from '../transport/request';
import type { Transport } from '../transport/transport';
import { instanceFrom, type Instance } from './instance';
import { Registration, type RegisterOptions } from './registration';

export interface InstanceQuery {
  /** Only instances whose checks all pass. Default: true. */
  readonly passing?: boolean;
  /** Only instances that have all these tags. */
  readonly tags?: readonly string[];
  /** Sorts by network distance from this node; `_agent`: from the agent that answers. */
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

  async instances(name: string, query: InstanceQuery = {}): Promise<Instance[]> {
    return instancesFrom(await this.transport.send(...instancesRequest(name, query)));
  }

  /** The complete list, now and after each change, until the signal is aborted. Lost connections only delay it. */
  watch(name: string, query: InstanceQuery = {}): AsyncIterable<Instance[]> {
    return follow(this.transport, ...instancesRequest(name, query), instancesFrom);
  }

  /** Spreads requests over the healthy instances. It follows them until it is closed. */
  balance(name: string, options?: BalanceOptions): ServiceBalancer {
    return balance(this, name, options);
  }
}

function instancesRequest(name: string, query: InstanceQuery): [path: ApiPath, request: Request] {
  const { passing = true, tags: tag, near, datacenter: dc, namespace: ns, partition, signal } = query;
  const place = { ...(dc && { dc }), ...(ns && { ns }), ...(partition && { partition }) };
  return [`/v1/health/service/${pathOf(name)}`, { query: { passing, tag, near, ...place }, signal }];
}

const instancesFrom = (answer: Answer): Instance[] => answer.json<ServiceHealth[]>().map(instanceFrom);
