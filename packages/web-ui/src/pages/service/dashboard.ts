import type { Tenant } from '../../shell/tenant';

/** `ui_config.dashboard_url_templates.service` for a service; undefined if there is none that a browser may open. */
export function dashboardOf(
  template: string | undefined,
  service: string,
  datacenter: string,
  tenant: Tenant,
): string | undefined {
  if (!template) return undefined;
  const values: Readonly<Record<string, string>> = {
    'Service.Name': service,
    'Service.Namespace': tenant.namespace,
    'Service.Partition': tenant.partition,
    Datacenter: datacenter,
  };
  const url = template.replace(/{{\s*([\w.]+)\s*}}/g, (_, name: string) => encodeURIComponent(values[name] ?? ''));
  return /^https?:\/\//.test(url) ? url : undefined;
}
