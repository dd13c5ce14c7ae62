import { type ChannelOptions, experimental, Metadata, status } from '@grpc/grpc-js';
import type { BalancingPolicy } from '../balancing/policy';
import { type ServiceName, serviceNameFrom } from '../balancing/service-name';
import type { Instance } from '../services/instance';
import type { Services } from '../services/services';
import { Backoff } from '../transport/backoff';
import { attributesOf, LOAD_BALANCER } from './balanced-load-balancer';
import { bypassProxy, nameOf } from './direct-target';

const LONGEST_PAUSE_MS = 30_000;

interface Subscription {
  readonly target: experimental.GrpcUri;
  readonly listener: experimental.ResolverListener;
  readonly options: ChannelOptions;
}

/** Tells a channel the healthy instances of a service, whenever they change. */
export class ServiceResolver implements experimental.Resolver {
  private watching: AbortController | undefined;
  private readonly name: ServiceName;

  constructor(
    private readonly services: Services,
    private readonly policy: BalancingPolicy,
    private readonly subscription: Subscription,
  ) {
    const path = nameOf(subscription.target);
    this.name = serviceNameFrom(path) ?? { service: path };
  }

  /** The name that a server's certificate must have. */
  static getDefaultAuthority(target: experimental.GrpcUri): string {
    // A new channel calls this just before it looks for a proxy.
    bypassProxy(target);
    return nameOf(target);
  }

  /** Changes are reported without being asked for. */
  updateResolution(): void {
    if (this.watching) return;
    this.watching = new AbortController();
    void this.follow(this.watching.signal);
  }

  destroy(): void {
    this.watching?.abort();
    this.watching = undefined;
  }

  /** Watches deal with lost connections. What is left are refusals, which an operator can end: so it is tried again. */
  private async follow(signal: AbortSignal): Promise<void> {
    const { service, tag, ...place } = this.name;
    const query = { tags: tag ? [tag] : undefined, ...place, near: this.policy === 'nearest' ? '_agent' : undefined };
    const backoff = new Backoff(LONGEST_PAUSE_MS);
    while (!signal.aborted) {
      try {
        for await (const instances of this.services.watch(service, { ...query, signal })) {
          backoff.reset();
          this.report(instances);
        }
      } catch (error) {
        if (!signal.aborted) this.reportFailure(error as Error);
        await backoff.pause(signal);
      }
    }
  }

  private report(instances: readonly Instance[]): void {
    const endpoints = instances.map(({ address: host, port }) => ({ addresses: [{ host, port }] }));
    const note = `no healthy instance of "${this.name.service}"`;
    const attributes = attributesOf({ instances, policy: this.policy });
    this.subscription.listener(experimental.statusOrFromValue(endpoints), attributes, this.serviceConfig(), note);
  }

  private reportFailure({ message: details }: Error): void {
    const error = { code: status.UNAVAILABLE, details, metadata: new Metadata() };
    this.subscription.listener({ ok: false, error }, {}, this.serviceConfig(), details);
  }

  /** That of the application, which can name another way of balancing, is valid if there is none here. */
  private serviceConfig(): Parameters<experimental.ResolverListener>[2] {
    if (this.subscription.options['grpc.service_config']) return null;
    return experimental.statusOrFromValue({ loadBalancingConfig: [{ [LOAD_BALANCER]: {} }], methodConfig: [] });
  }
}
