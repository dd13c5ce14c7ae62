import { BUILD } from '@tribune/platform';
import type { Tenancy } from '@tribune/tenancy';
import type { CatalogApiOptions } from '../../../wiring/options';

/** What the pages know before their first request. Nothing secret: everybody can read it. */
export interface PageSettings {
  readonly version: string;
  /** Tribune's own version. */
  readonly build: string;
  readonly datacenter: string;
  readonly primaryDatacenter: string;
  readonly domain: string;
  readonly acls: boolean;
  readonly peering: boolean;
  readonly connect: boolean;
  /** It is present while namespaces and admin partitions are enabled. */
  readonly tenants?: true;
  readonly dashboards: Readonly<Record<string, string>>;
  readonly metricsProvider: string;
  readonly metricsProviderOptions: unknown;
  readonly hasMetricsProxy: boolean;
}

export function pageSettings(options: CatalogApiOptions, acls: boolean, tenancy: Tenancy): PageSettings {
  const { datacenter, version, dnsDomains, connect, peering, ui } = options;
  return {
    version,
    build: BUILD.version,
    datacenter,
    primaryDatacenter: options.primaryDatacenter ?? datacenter,
    domain: dnsDomains[0] ?? 'consul',
    acls,
    peering: peering.isEnabled,
    connect,
    // The switch can change while the agent runs, so each page reads it again.
    get tenants() {
      return tenancy.hasTenants || undefined;
    },
    dashboards: ui.dashboards ?? {},
    metricsProvider: ui.metricsProvider ?? '',
    metricsProviderOptions: ui.metricsProviderOptions ? JSON.parse(ui.metricsProviderOptions) : {},
    // Not the proxy itself: its headers can contain secrets.
    hasMetricsProxy: ui.metricsProxy !== undefined,
  };
}
