import { ACL_KINDS, flatRules, methodOf, policyEntry, policyOf } from '@tribune/acl';
import { entryOf, serviceIntentions, textOf } from '@tribune/config-entry';
import { CONFIG_ENTRY_KINDS, NAMESPACE, PARTITION, PREPARED_QUERY, TENANCY, type Namespace } from '@tribune/model';
import {
  encodeChunks,
  hasTenants,
  StateMachine,
  TABLE_NAMES,
  tenantOfRow,
  type Delta,
  type EntryRow,
  type ReadTables,
} from '@tribune/state-store';
import {
  ANY_NAMESPACE,
  DEFAULT_NAME,
  inDefaultTenant,
  isDefaultTenant,
  qualify,
  tenant,
  type Tenant,
} from '@tribune/tenancy';
import { communityEntry, namesOtherTenant } from '../forms/community-edition';
import type { Omission } from './snapshot-record';

type Report = (omission: Omission) => void;

const ALL_INTENTIONS = qualify(tenant(DEFAULT_NAME, ANY_NAMESPACE), '*');
/** Users do not know the rows of these tables. */
const UNCOUNTED: readonly string[] = ['indexes', 'tombstones', 'lockDelays', 'coordinates'];

/** Returns the state that Consul's community edition can have: that of the default tenant, without references to others. */
export function defaultTenantOf(tables: ReadTables, index: number, omit: Report): ReadTables {
  if (!hasTenants(tables)) return tables;
  const machine = new StateMachine();
  const builder = machine.restore(index);
  for (const chunk of encodeChunks(keptRows(tables, omit))) builder.push(chunk);
  builder.finish();
  return machine.view.tables;
}

function* keptRows(tables: ReadTables, omit: Report): Generator<Delta> {
  const counts = new Map<string, number>();
  for (const table of TABLE_NAMES) {
    for (const stored of tables[table].rows()) {
      const delta = { table, op: 'put', row: stored } as Delta;
      const own = delta.table === 'entries' ? { ...delta, row: movedEntry(tables, delta.row) } : delta;
      const owner = tenantOfRow(own);
      if (isDefaultTenant(owner)) yield* own.table === 'entries' ? keptEntry(own.row, omit) : [own];
      else if (!UNCOUNTED.includes(table)) counts.set(pathOf(owner), (counts.get(pathOf(owner)) ?? 0) + 1);
    }
  }
  for (const [path, count] of counts)
    omit({ what: 'objects of another partition or namespace', name: `${path} (${count})` });
}

const pathOf = ({ partition, namespace }: Tenant): string => `${partition}/${namespace}`;

/** The intentions for all namespaces also hold for `default`, and are often the ones that deny everything. */
function movedEntry({ entries }: ReadTables, row: EntryRow): EntryRow {
  const isMoved =
    row.kind === serviceIntentions.kind && row.name === ALL_INTENTIONS && !entries.get(row.kind, inDefaultTenant('*'));
  return isMoved ? { ...row, name: inDefaultTenant('*') } : row;
}

function keptEntry(row: EntryRow, omit: Report): readonly Delta[] {
  const value = communityValue(row, omit);
  return value === undefined ? [] : [{ table: 'entries', op: 'put', row: { ...row, value } }];
}

/** Returns undefined for an entry that is left out. */
function communityValue(row: EntryRow, omit: Report): string | undefined {
  const { kind, name, value } = row;
  const leftOut = (what: string): undefined => void omit({ what, name });
  if (CONFIG_ENTRY_KINDS.includes(kind)) return configValue(row, omit);
  switch (kind) {
    case TENANCY.kind:
      return undefined;
    case PARTITION:
      return leftOut('partitions');
    case NAMESPACE:
      if (name !== DEFAULT_NAME) return leftOut('namespaces');
      return (JSON.parse(value) as Namespace).ACLs
        ? leftOut('the default policies and roles of a namespace')
        : undefined;
    case PREPARED_QUERY:
      return namesOtherTenant(JSON.parse(value))
        ? leftOut('prepared queries for other namespaces or partitions')
        : value;
    case ACL_KINDS.authMethod:
      return choosesNamespaces(row) ? leftOut('auth methods that choose a namespace') : value;
    case ACL_KINDS.policy:
      return policyValue(row, omit);
    default:
      return value;
  }
}

/** Without its rules, such a method would give the logins of all teams tokens in `default`. */
function choosesNamespaces(row: EntryRow): boolean {
  const { NamespaceRules, Config } = methodOf(row);
  return !!NamespaceRules?.length || Object.keys(Config ?? {}).some((key) => /^(?:Map|Consul)Namespace/i.test(key));
}

function policyValue(row: EntryRow, omit: Report): string {
  const policy = policyOf(row);
  if (!policy.HasBlocks) return row.value;
  omit({ what: 'the blocks of a policy (its rules for default are kept)', name: policy.Name });
  const { HasBlocks: _blocks, Hash: _hash, ...others } = policy;
  return policyEntry({ ...others, Rules: flatRules(policy) }).value;
}

function configValue({ kind, name, value }: EntryRow, omit: Report): string | undefined {
  const {
    Partition,
    Namespace: _namespace,
    ...stored
  } = JSON.parse(value) as { readonly Partition?: string; readonly Namespace?: string };
  if (Partition === undefined) return value;
  const kept = communityEntry(stored);
  if (!kept)
    omit({ what: 'configuration entries that refer to other namespaces or partitions', name: `${kind}/${name}` });
  else if (namesOtherTenant(stored)) omit({ what: 'intentions from other namespaces or partitions', name });
  return kept && textOf(entryOf({ kind, name, value: JSON.stringify(kept) }));
}
