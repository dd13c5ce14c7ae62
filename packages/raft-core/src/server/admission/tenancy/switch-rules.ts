/** Says why the switch for namespaces and admin partitions cannot be changed. No write may be unapplied when this is asked. */
import { quoteGo } from '@tribune/http-api';
import { ACL_KINDS, CONFIG_ENTRY_KINDS, HISTORY_PURGE, NAMESPACE, PARTITION, PREPARED_QUERY } from '@tribune/model';
import type { EntryRow, ReadTables } from '@tribune/state-store';
import { DEFAULT_NAME, displayName, isQualified, QUALIFIED_RANGE } from '@tribune/tenancy';

/** A stored name that begins with the marker would become a name of another tenant. */
export function obstacleToEnabling(tables: ReadTables): string | undefined {
  for (const [noun, name] of storedNames(tables))
    if (isQualified(name))
      return `tenancy cannot be enabled: the ${noun} ${escaped(name)} begins with the control character U+001F; delete it first`;
  return undefined;
}

/** Percent-encoding is how the name is written in a request that deletes it. */
const escaped = (name: string): string => quoteGo(name.replaceAll(QUALIFIED_RANGE[0], '%1F'));

function* storedNames({ kv, nodes, services, checks, entries }: ReadTables): Generator<readonly [string, string]> {
  const marked: string[] = [];
  kv.eachWithPrefix(QUALIFIED_RANGE[0], ({ key }) => marked.push(key) === 0);
  for (const key of marked) yield ['key', key];
  for (const { node } of nodes.rows()) yield ['node', node];
  for (const { id, service, proxy } of services.rows()) {
    yield ['service', service];
    yield ['service ID', id];
    if (typeof proxy?.DestinationServiceName === 'string') yield ['proxy destination', proxy.DestinationServiceName];
  }
  for (const { checkId } of checks.rows()) yield ['check', checkId];
  // Purges stay after their namespace is gone, and nobody can delete them.
  for (const { kind, name } of entries.rows()) if (kind !== HISTORY_PURGE) yield [`${kind} entry`, name];
}

/** Without tenants, a reference to one would be read as a reference to the default tenant, and could allow more than before. */
export function obstacleToDisabling({ entries }: ReadTables): string | undefined {
  const tenant = [...entries.ofKind(PARTITION), ...entries.ofKind(NAMESPACE)].find(({ name }) => name !== DEFAULT_NAME);
  if (tenant) return `tenancy cannot be disabled while the ${tenant.kind} ${quoteGo(displayName(tenant.name))} exists`;
  const kinds = [...CONFIG_ENTRY_KINDS, PREPARED_QUERY, ACL_KINDS.policy, ACL_KINDS.authMethod];
  const row = kinds.flatMap((kind) => entries.ofKind(kind)).find(refersToTenants);
  return row && `tenancy cannot be disabled while the ${row.kind} ${nameOf(row)} refers to namespaces or partitions`;
}

const TENANT_MEMBER =
  /"(?:Namespace|Partition|SamenessGroup)":"(?!default"|")|"NamespaceRules":\[\{|"MapNamespaces":"?true/;
/** This finds a block in HCL, and in JSON. */
const TENANT_BLOCK =
  /(?:^|[\s{,])(?:namespace|partition)(?:_prefix)?\s*["={]|"(?:namespace|partition)(?:_prefix)?"\s*[:=]/;

function refersToTenants({ kind, name, value }: EntryRow): boolean {
  if (kind === ACL_KINDS.policy) return TENANT_BLOCK.test((JSON.parse(value) as { Rules?: string }).Rules ?? '');
  return kind === 'sameness-group' || isQualified(name) || TENANT_MEMBER.test(value);
}

const nameOf = ({ name, value }: EntryRow): string =>
  quoteGo((JSON.parse(value) as { Name?: string }).Name || displayName(name));
