import {
  indexedCheck,
  OVERRIDE_KINDS,
  overrideKind,
  overrideName,
  overridingCheckOf,
  type HealthCheck,
  type Override,
} from '@tribune/model';
import { decodedName, NO_NAME, type StoredName } from '@tribune/tenancy';
import type { ReadTables } from '../tables/tables';
import type { EntryRow } from '../view/delta';

type Entries = Pick<ReadTables, 'entries'>;

/** What was set at a server for an instance, or for the node without an id. */
export function overrideOf({ entries }: Entries, node: string, serviceId: StoredName = NO_NAME): Override | undefined {
  const row = entries.get(overrideKind(node), overrideName(serviceId));
  return row && overrideFrom(row);
}

/** Everything that was set for a node and its instances, by {@link overrideName}. */
export function overridesOn({ entries }: Entries, node: string): ReadonlyMap<StoredName, Override> {
  return new Map(entries.ofKind(overrideKind(node)).map((row) => [row.name, overrideFrom(row)]));
}

/** The rows of all overrides, by node. */
export const overrideRows = ({ entries }: Entries): readonly EntryRow[] => entries.ofKinds(OVERRIDE_KINDS);

/** A restored backup can contain anything, and must not stop the servers. */
export function overrideFrom({ kind, value }: Pick<EntryRow, 'kind' | 'value'>): Override {
  const unset = { node: decodedName(kind.slice(OVERRIDE_KINDS.length)) };
  try {
    const override = { ...unset, ...(JSON.parse(value) as object) };
    return typeof override.node === 'string' ? override : unset;
  } catch {
    return unset;
  }
}

/** The weight that was set for an instance, or for its node. */
export const weightSetFor = (tables: Entries, node: string, serviceId: StoredName): number | undefined =>
  overrideOf(tables, node, serviceId)?.weight ?? overrideOf(tables, node)?.weight;

/** A check as its agent has registered it, without what servers have set. */
export function registeredCheck(tables: ReadTables, node: StoredName, checkId: StoredName): HealthCheck | undefined {
  const row = tables.checks.get(node, checkId);
  const about = overridingCheckOf(checkId);
  const override = about && overrideOf(tables, node, about.serviceId);
  if (!override) return row;
  if (about.field === 'drain') return override.drain ? undefined : row;
  if (override.maintenance === undefined) return row;
  return override.own && ownCheck(tables, { node, checkId, serviceId: about.serviceId }, override.own);
}

function ownCheck(
  { services }: ReadTables,
  about: Pick<HealthCheck, 'node' | 'checkId' | 'serviceId'>,
  own: NonNullable<Override['own']>,
): HealthCheck {
  const instance = about.serviceId === '' ? undefined : services.get(about.node, about.serviceId);
  return indexedCheck(
    {
      ...about,
      ...own,
      serviceId: instance?.id ?? about.serviceId,
      serviceName: instance?.service ?? NO_NAME,
      serviceTags: instance?.tags ?? null,
      definition: {},
    },
    { createIndex: 0, modifyIndex: 0 },
  );
}
