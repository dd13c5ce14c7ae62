import { useEffect, useState } from 'preact/hooks';
import { token } from '../api/token';
import { settings } from '../settings';
import { datacenter, tenant } from '../shell/router';
import { PrometheusProvider } from './prometheus';
import { providerNamed, type MetricsProvider, type Stat } from './provider';

/** Prometheus itself reads proxies every 15 seconds or so. */
const EVERY_MS = 10_000;

/** Calls of a service, its callers and the services that it calls, by their names. */
export interface Traffic {
  readonly own: readonly Stat[];
  readonly from: Readonly<Record<string, readonly Stat[]>>;
  readonly to: Readonly<Record<string, readonly Stat[]>>;
}

const NOTHING: Traffic = { own: [], from: {}, to: {} };

let provider: MetricsProvider | undefined;

/** That of `ui_config.metrics_provider`. */
function chosenProvider(): MetricsProvider | undefined {
  const { metricsProvider, metricsProviderOptions, hasMetricsProxy } = settings;
  if (provider || (!metricsProvider && !hasMetricsProxy)) return provider;
  const isBuiltIn = !metricsProvider || metricsProvider === 'prometheus';
  const found = isBuiltIn ? (hasMetricsProxy ? new PrometheusProvider() : undefined) : providerNamed(metricsProvider);
  found?.init({ ...metricsProviderOptions, metrics_proxy_enabled: hasMetricsProxy, fetch: askMetricsServer });
  return (provider = found);
}

/** Always through this agent, whatever datacenter the page is about. */
const askMetricsServer = (path: string, init: RequestInit = {}): Promise<Response> =>
  fetch(`/v1/internal/ui/metrics-proxy${path}`, {
    ...init,
    headers: { ...(init.headers as Record<string, string>), 'X-Consul-Token': token.peek()?.secret ?? '' },
  });

/** Undefined where there is no provider, and while it does not respond: traffic is an addition to what the cluster knows. */
function useProvided<T>(read: (place: string) => Promise<T | undefined>, about: readonly string[]): T | undefined {
  const [provided, setProvided] = useState<T | undefined>(undefined);
  const place = datacenter.value;
  useEffect(() => {
    let isWanted = true;
    const ask = async (): Promise<void> => {
      if (document.hidden) return;
      const found = await read(place).catch(() => undefined);
      if (isWanted) setProvided(found);
    };
    if (!chosenProvider()) return undefined;
    void ask();
    const timer = setInterval(() => void ask(), EVERY_MS);
    return () => {
      isWanted = false;
      clearInterval(timer);
    };
  }, [place, ...about]);
  return provided;
}

export const useTraffic = (service: string, protocol: string): Traffic =>
  useProvided((place) => trafficOf(service, place, protocol), [service, protocol]) ?? NOTHING;

/** Requests above the limits of services in the last hour, by name. Providers of users have no such question. */
export const useLimitedRequests = (): Readonly<Record<string, number>> | undefined =>
  useProvided(
    async (place) =>
      provider instanceof PrometheusProvider ? provider.limitedRequests(place, tenant.peek().namespace) : undefined,
    [],
  );

async function trafficOf(service: string, place: string, protocol: string): Promise<Traffic> {
  const source = chosenProvider()!;
  const { namespace } = tenant.peek();
  const [own, from, to] = await Promise.all([
    source.serviceRecentSummaryStats(service, place, namespace, protocol, {}),
    source.downstreamRecentSummaryStats(service, place, namespace, {}),
    source.upstreamRecentSummaryStats(service, place, namespace, {}),
  ]);
  return { own: own.stats, from: byName(from.stats, place), to: byName(to.stats, place) };
}

/** The map has the services of this namespace and datacenter. */
function byName(groups: Traffic['from'], place: string): Traffic['from'] {
  const ending = `.${tenant.peek().namespace}.${place}`;
  const own = Object.entries(groups).filter(([group]) => group.endsWith(ending));
  return Object.fromEntries(own.map(([group, stats]) => [group.slice(0, -ending.length), stats]));
}
