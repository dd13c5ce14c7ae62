import { missing } from '../../../live/permissions';
import { settings } from '../../../settings';
import { tenant } from '../../../shell/router';
import { nameSeenFrom, splitName } from '../../../shell/tenant';
import { actionText } from './permission';
import { ANY, type Rule } from './rule';

/** The source that stands for the services of all namespaces. */
export const everyone = (): string => (settings.tenants ? `${ANY}/${ANY}` : ANY);

/** Returns a side of a rule as it stands in sentences. With namespaces, `*` covers only one of them. */
export function nameOf(written: string): string {
  if (written === everyone()) return 'any service';
  if (!settings.tenants || splitName(tenant.value, written).name !== ANY) return written;
  return `any service in ${written.slice(0, -2) || tenant.value.namespace}`;
}

/** Returns a typed name as the lists have it: in `shop`, `shop/cart` is `cart`. */
export function writtenName(typed: string): string {
  if (!settings.tenants) return typed.trim();
  const { name, ...of } = splitName(tenant.value, typed.trim());
  return nameSeenFrom(tenant.value, name, of);
}

export type Sides = Pick<Rule, 'SourceName' | 'DestinationName'>;

export const sidesText = ({ SourceName, DestinationName }: Sides): string =>
  `${nameOf(SourceName)} → ${nameOf(DestinationName)}`;

export const ruleText = (rule: Rule): string => `${sidesText(rule)}, ${actionText(rule)}`;

/** The page knows the permissions only in its own namespace. For another one, the server decides. */
export const missingFor = (destination: string): string | false =>
  !(settings.tenants && destination.includes('/')) && missing('intention', 'write', destination);
