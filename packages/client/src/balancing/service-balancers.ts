import type { InstanceQuery, Services } from '../services/services';
import type { BalancingPolicy } from './policy';
import { ServiceBalancer } from './service-balancer';
import { type ServiceName, serviceNameFrom } from './service-name';

/** Followed services. The one that was not used for the longest time ends when there are more. */
const SERVICES_MAX = 500;

export interface BalanceOptions extends Omit<InstanceQuery, 'signal'> {
  /** Default: `roundRobin`. */
  readonly policy?: BalancingPolicy;
}

/** A balancer for a service. It follows the instances until it is closed. */
export function balance(services: Services, name: string, options: BalanceOptions = {}): ServiceBalancer {
  const { policy, ...query } = options;
  const near = query.near ?? (policy === 'nearest' ? '_agent' : undefined);
  const { tags, datacenter, namespace, partition } = query;
  const serviceName: ServiceName = { service: name, tag: tags?.join(', '), datacenter, namespace, partition };
  return new ServiceBalancer(serviceName, (signal) => services.watch(name, { ...query, near, signal }), policy);
}

/** One balancer for each host name that means a service. */
export class ServiceBalancers {
  private readonly byHostname = new Map<string, ServiceBalancer>();
  private isClosed = false;

  constructor(
    private readonly services: Services,
    private readonly policy?: BalancingPolicy,
  ) {}

  get(hostname: string): ServiceBalancer | undefined {
    const name = serviceNameFrom(hostname);
    if (!name) return undefined;
    const { service, tag, ...place } = name;
    const balancer =
      this.byHostname.get(hostname) ??
      balance(this.services, service, { policy: this.policy, tags: tag ? [tag] : undefined, ...place });
    this.byHostname.delete(hostname);
    this.byHostname.set(hostname, balancer);
    if (this.isClosed) balancer.close();
    if (this.byHostname.size > SERVICES_MAX) this.close(this.byHostname.keys().next().value!);
    return balancer;
  }

  /** Requests to services fail from now on. */
  closeAll(): void {
    this.isClosed = true;
    for (const hostname of this.byHostname.keys()) this.close(hostname);
  }

  private close(hostname: string): void {
    this.byHostname.get(hostname)?.close();
    this.byHostname.delete(hostname);
  }
}
