import type { ServiceInstance } from '@tribune/model';
import { lowerCased, NO_NAME, type StoredName } from '@tribune/tenancy';
import { entryNamed, ignoresCase } from '../commands/any-case';
import { connectTarget } from '../tables/services';
import type { ReadTables } from '../tables/tables';
import type { EntryRow } from '../view/delta';

export const SERVICE_DEFAULTS = 'service-defaults';

/** `ProtectionThreshold` of a service; 0 for none. A restored backup can contain anything, and must not stop the servers. */
export function thresholdOf({ value }: Pick<EntryRow, 'value'>): number {
  if (!value.includes('ProtectionThreshold')) return 0;
  try {
    const { ProtectionThreshold } = JSON.parse(value) as { readonly ProtectionThreshold?: unknown };
    return typeof ProtectionThreshold === 'number' ? Math.min(Math.max(ProtectionThreshold, 0), 1) : 0;
  } catch {
    return 0;
  }
}

type Entries = Pick<ReadTables, 'entries'>;

/** The threshold that counts for a service; 0 for none. */
export function thresholdNamed(tables: Entries, service: StoredName): number {
  const row = entryNamed(tables, SERVICE_DEFAULTS, service);
  return row ? thresholdOf(row) : 0;
}

/** The threshold that counts for an instance; 0 for none. */
export const thresholdFor = (tables: Entries, instance: ServiceInstance): number =>
  thresholdNamed(tables, judgedBy(tables, instance).service);

/** Names of services have no letter case, as soon as that holds for the names of entries on all servers. */
export const groupSpelling = (tables: Entries): ((service: StoredName) => StoredName) =>
  ignoresCase(tables) ? (service) => lowerCased(service) : (service) => service;

/** Instances are judged together: those of a service, and apart from them the proxies that lead to it. */
export interface GroupName {
  readonly members: 'instances' | 'proxies';
  readonly service: StoredName;
}

export const judgedBy = (tables: Entries, instance: ServiceInstance): GroupName =>
  groupOf(instance, groupSpelling(tables));

const groupOf = (instance: ServiceInstance, spelled: (service: StoredName) => StoredName): GroupName =>
  instance.kind === 'connect-proxy'
    ? { members: 'proxies', service: spelled(connectTarget(instance) ?? NO_NAME) }
    : { members: 'instances', service: spelled(instance.service) };

export function membersOf(tables: ReadTables, { members, service }: GroupName): readonly ServiceInstance[] {
  const { services } = tables;
  const spelled = groupSpelling(tables);
  const all = members === 'proxies' ? services.connectFor(service) : services.named(service);
  return all.filter((one) => {
    const by = groupOf(one, spelled);
    return by.members === members && by.service === service;
  });
}
