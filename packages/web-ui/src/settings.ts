/** What the agent writes into the page. */
export interface Settings {
  readonly version: string;
  /** Tribune's own version. */
  readonly build: string;
  readonly datacenter: string;
  readonly primaryDatacenter: string;
  readonly domain: string;
  readonly acls: boolean;
  readonly peering: boolean;
  readonly connect: boolean;
  /** Namespaces and admin partitions are enabled. */
  readonly tenants: boolean;
  /** `ui_config.dashboard_url_templates`. */
  readonly dashboards: Readonly<Record<string, string>>;
  readonly metricsProvider: string;
  readonly metricsProviderOptions: Readonly<Record<string, unknown>>;
  readonly hasMetricsProxy: boolean;
}

/** Where a page comes from `npm run dev`, which fills nothing in. */
const UNFILLED: Settings = {
  version: '',
  build: '',
  datacenter: 'dc1',
  primaryDatacenter: 'dc1',
  domain: 'consul',
  acls: true,
  peering: true,
  connect: true,
  tenants: false,
  dashboards: {},
  metricsProvider: '',
  metricsProviderOptions: {},
  hasMetricsProxy: false,
};

const written = document.querySelector<HTMLMetaElement>('meta[name=settings]')?.content ?? '{}';
export const settings: Settings = { ...UNFILLED, ...(JSON.parse(written) as Partial<Settings>) };

/** The path of the UI, with a slash at both ends. */
export const contentPath = new URL(document.baseURI).pathname;
