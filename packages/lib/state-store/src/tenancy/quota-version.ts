/** Tells the quotas that were set under 0.2.0 from later ones, which count more. */
import { LEVEL_SETTING, NAMESPACE, namespaceEntryName, type Quota } from '@tribune/model';
import { unscoped, type Tenant } from '@tribune/tenancy';
import type { Command } from '../commands/command';
import { namespaceOf } from '../queries/tenancy';
import type { ReadTables } from '../tables/tables';

type Tables = Pick<ReadTables, 'entries' | 'settings'>;

/** The cluster level of 0.3.0. */
const LEVEL = '6';
/** The index at which the cluster reached that level, once it has left it. */
const SETTING = unscoped('level-6-index');

/** A quota without a version has version 2 if its namespace was written after this index. */
function secondVersionSince({ settings }: Tables): number {
  const level = settings.get(LEVEL_SETTING);
  return Number(settings.get(SETTING)?.value ?? (level?.value === LEVEL ? level.modifyIndex : Infinity));
}

/** Returns what must be stored before the cluster level rises, which overwrites that index. */
export function keepQuotaVersions(tables: Tables): readonly Command[] {
  const since = secondVersionSince(tables);
  return since === Infinity || tables.settings.get(SETTING)
    ? []
    : [{ type: 'setting', name: SETTING, value: String(since) }];
}

/** Returns whether a namespace has a quota from 0.2.0, whose bytes are those of keys, and whose rate leaves out more writes. */
export function hasFirstQuota(tables: Tables, tenant: Tenant): boolean {
  const quota = namespaceOf(tables, tenant)?.Quota;
  if (!quota || quota.Version) return quota?.Version === 1;
  return tables.entries.get(NAMESPACE, namespaceEntryName(tenant))!.modifyIndex <= secondVersionSince(tables);
}

/** Returns a namespace's quota in the form that keeps its meaning when the namespace is written again. */
export function keptQuota(tables: Tables, tenant: Tenant): Quota | undefined {
  const quota = namespaceOf(tables, tenant)?.Quota;
  return hasFirstQuota(tables, tenant) ? { ...quota, Version: 1 } : quota;
}
