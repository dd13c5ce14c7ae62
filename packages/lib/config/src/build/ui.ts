import { posix } from 'node:path';
import type { AgentConfig } from '../agent-config';
import type { DecodedAgent } from '../schema/agent-fields';
import type { Report } from './addresses';

type UiSettings = AgentConfig['ui'];
type GivenProxy = DecodedAgent['ui_config']['metrics_proxy'];

const CONTENT_PATH = '/ui/';
/** What Consul's own provider for Prometheus asks for. */
const PROMETHEUS_PATHS = ['/api/v1/query', '/api/v1/query_range'];

export function buildUi(given: DecodedAgent, isDev: boolean, report: Report): UiSettings {
  const { ui_config: own } = given;
  const enabled = own.enabled || given.ui;
  const dir = own.dir || given.ui_dir;
  if (!isDev && enabled && dir !== '')
    report('ui_config.dir', 'cannot be set together with ui_config.enabled, which is for the built-in web UI');
  checkDashboards(own.dashboard_url_templates, report);
  const metricsProxy = proxyOf(own.metrics_proxy, own.metrics_provider, report);
  return {
    enabled: isDev || enabled || dir !== '',
    contentPath: contentPathOf(own.content_path || given.ui_content_path || CONTENT_PATH),
    ...(dir !== '' && { dir }),
    dashboards: own.dashboard_url_templates,
    metricsProvider: own.metrics_provider,
    metricsProviderFiles: own.metrics_provider_files,
    metricsProviderOptions: own.metrics_provider_options_json,
    ...(metricsProxy && { metricsProxy }),
  };
}

/** With a slash at both ends. */
function contentPathOf(given: string): string {
  const trimmed = given.replace(/^\/+|\/+$/g, '');
  return trimmed === '' ? '/' : `/${trimmed}/`;
}

function checkDashboards(templates: Readonly<Record<string, string>>, report: Report): void {
  for (const [name, template] of Object.entries(templates)) {
    const isUrl = /^https?:\/\//.test(template);
    if (!isUrl) report('ui_config.dashboard_url_templates', `${name} must be a valid http or https URL`);
  }
}

function proxyOf(proxy: GivenProxy, provider: string, report: Report): UiSettings['metricsProxy'] {
  for (const path of proxy.path_allowlist) {
    if (posix.isAbsolute(path) && !/[?#%]/.test(path)) continue;
    report('ui_config.metrics_proxy.path_allowlist', `path ${JSON.stringify(path)} is not an absolute path`);
  }
  if (proxy.base_url === '') return undefined;
  const usesDefault = provider === 'prometheus' && proxy.path_allowlist.length === 0;
  const addHeaders = proxy.add_headers.map(({ name = '', value = '' }) => ({
    name: String(name),
    value: String(value),
  }));
  const pathAllowlist = usesDefault ? PROMETHEUS_PATHS : proxy.path_allowlist;
  return { baseUrl: proxy.base_url, pathAllowlist, addHeaders };
}
