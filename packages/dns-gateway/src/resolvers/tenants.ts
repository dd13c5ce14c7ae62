import {
  DEFAULT_NAME,
  localName,
  tenant,
  tenantNameProblem,
  tenantOf,
  type StoredName,
  type Tenant,
} from '@tribune/tenancy';
import type { ResolverContext } from './context';
import { parseLocality, type Locality } from './question';

/** Kinds of names that belong to a namespace. */
const OF_SERVICES: ReadonlySet<string> = new Set(['service', 'connect', 'ingress', 'api-gateway']);

export const prefersNamespace = ({ hasTenants, settings }: ResolverContext): boolean =>
  hasTenants === true && settings.preferNamespace === true;

/** Reads the labels between a kind of name and the domain. */
export function localityOf(kind: string, labels: readonly string[], context: ResolverContext): Locality | undefined {
  if (labels.length === 1 && OF_SERVICES.has(kind) && prefersNamespace(context)) return { namespace: labels[0]! };
  return parseLocality(labels, context.hasTenants);
}

/** Returns the tenant that a name is about, or undefined if no tenant can have these labels. */
export function tenantIn({ partition, namespace }: Locality, own: Tenant): Tenant | undefined {
  if (partition === undefined && namespace === undefined) return own;
  const named = tenant(partition ?? own.partition, namespace ?? own.namespace);
  return (tenantNameProblem(named.partition) ?? tenantNameProblem(named.namespace)) ? undefined : named;
}

/** Returns the labels of a service's name, for a service in the partition of the agent. */
export function serviceLabels(service: StoredName, context: ResolverContext): readonly string[] {
  const { namespace } = tenantOf(service);
  const isPlain =
    namespace === DEFAULT_NAME && context.ownTenant.namespace === DEFAULT_NAME && !prefersNamespace(context);
  return [localName(service), 'service', ...(isPlain ? [] : [namespace]), context.datacenter];
}
