import { quoted } from '../parts/command-line';
import { settings } from '../settings';
import { homeTenant, tenant } from '../shell/router';
import { DEFAULT_NAME, type Tenant } from '../shell/tenant';

/** Objects of the API have these members while namespaces are enabled. */
export interface TenantMembers {
  readonly Partition?: string;
  readonly Namespace?: string;
}

/** Returns the parameters that carry the tenant of this tab. An agent refuses them while namespaces are disabled. */
export function tenantParameters(): Readonly<Record<string, string>> {
  const { partition, namespace } = tenant.peek();
  return settings.tenants ? { partition, ns: namespace } : {};
}

/** Returns the same for requests whose body names the tenant of each item. */
export function tenantMembers(): TenantMembers {
  const { partition, namespace } = tenant.peek();
  return settings.tenants ? { Partition: partition, Namespace: namespace } : {};
}

/** Puts the variables before a command of `tribune` that make it work in the tenant of this tab. */
export function commandInTenant(text: string): string {
  if (!settings.tenants || !/^tribune (?!agent )/.test(text)) return text;
  const variable = (part: keyof Tenant): readonly string[] => {
    const name = tenant.value[part];
    const isImplied = name === DEFAULT_NAME && homeTenant()[part] === DEFAULT_NAME;
    return isImplied ? [] : [`CONSUL_${part.toUpperCase()}=${quoted(name)}`];
  };
  return [...variable('partition'), ...variable('namespace'), text].join(' ');
}
