import { settings } from '../settings';
import { datacenter, href, hrefIn, tenant } from './router';
import { splitName } from './tenant';

/** Returns the address of a service that can be in another tenant: `db`, `billing/db` or `eu/billing/db`. */
export function serviceHref(written: string, ...parts: string[]): string {
  if (!settings.tenants) return href('services', written, ...parts);
  const { name, ...of } = splitName(tenant.value, written);
  return hrefIn(of.namespace === '*' ? tenant.value : of, datacenter.value, 'services', name, ...parts);
}
