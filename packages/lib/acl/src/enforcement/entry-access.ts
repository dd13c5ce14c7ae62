import { CONFIG_ENTRY_KINDS, entryKind, NAMESPACE, namespaceOfEntry, PARTITION, type EntryKind } from '@tribune/model';
import { keptQuota, type EntryRow, type ReadTables } from '@tribune/state-store';
import { ANY_NAMESPACE, localName, qualify, tenant, tenantOf, type StoredName } from '@tribune/tenancy';
import { denied, forbidden } from '../access-error';
import type { Authorizer, Requirement } from '../authorizer';
import { HIDDEN_ROWS_MAX, lacksAmong } from '../denials/hidden-rows';
import type { Lack } from '../denials/lack';
import { enforce, type Grant } from '../grant';
import { enforceEnvoyCode } from './envoy-code';
import { enforceObject } from './object-access';
import { toRead, toWrite, may, requirementOf } from './requirement';
import { canReadNamespace, enforceNamespace } from './tenant-access';

/** An entry that is written, or deleted if it has no value. */
export interface GivenEntry {
  readonly kind: string;
  readonly name: StoredName;
  /** JSON text. */
  readonly value?: string;
}

const JWT_PROVIDER = 'jwt-provider';
/** Users choose the keys below these members. */
const FREE_FORM: ReadonlySet<string> = new Set(['Meta', 'RequestHeaders', 'ResponseHeaders']);

/** Throws an `AccessError` unless the token may write or delete this entry. */
export function enforceEntry(grant: Grant, entry: GivenEntry, tables: ReadTables): void {
  const { entries } = tables;
  const { write: writers = 'nobody', history } = entryKind(entry.kind) ?? {};
  const members = (): object | undefined => (entry.value === undefined ? undefined : parsed(entry.value));
  if (history === 'acl') return enforceObject(grant, { ...entry, members: members() }, tables);
  if (entry.kind === NAMESPACE) {
    const [row, namespace] = [entries.get(NAMESPACE, entry.name), namespaceOfEntry(entry.name)];
    const Quota = keptQuota(tables, namespace);
    return enforceNamespace(grant, namespace, row && { ...parsed(row.value), ...(Quota && { Quota }) }, members());
  }
  if (writers === 'query') return enforceQuery(grant, entry, entries.get(entry.kind, entry.name));
  for (const requirement of writeRequirements(writers, entry)) enforce(grant, requirement);
  if (entry.kind === 'service-defaults') enforceEnvoyCode(grant, parsed(entry.value), entry.name);
  // It takes the place of those whose names differ only in letter case.
  if (!CONFIG_ENTRY_KINDS.includes(entry.kind)) return;
  for (const { kind, name } of entries.spellings(entry.kind, entry.name))
    if (name !== entry.name)
      for (const requirement of writeRequirements(writers, { kind, name })) enforce(grant, requirement);
}

function writeRequirements(
  writers: Exclude<EntryKind['write'], 'query'>,
  { name, value }: GivenEntry,
): readonly Requirement[] {
  switch (writers) {
    case 'nobody':
      throw forbidden();
    case 'controller':
      throw forbidden('only writeable by controller');
    case 'routing': {
      // Who may redirect the requests for a service must know the services that get them.
      const targets = [...servicesIn(parsed(value), name)].filter((other) => other !== name);
      return [toWrite.service(name), ...targets.map((other) => toRead.service(other))];
    }
    case 'service':
    case 'intention':
    case 'key':
      return [requirementOf(writers, 'write', name)];
    case 'mesh':
    case 'peering':
      return [toWrite[writers](name)];
    default:
      return [requirementOf(writers, 'write')];
  }
}

/** Whether a token may read this entry. Prepared queries have rules of their own, as they may contain a token. */
export function canReadEntry(authorizer: Authorizer, entry: Pick<EntryRow, 'kind' | 'name'>): boolean {
  if (entry.kind === NAMESPACE) return canReadNamespace(authorizer, namespaceOfEntry(entry.name));
  // Agents must notice when another partition takes the name of theirs.
  if (entry.kind === PARTITION && authorizer.allowsAny('node', 'write', tenant(entry.name))) return true;
  const needed = readRequirement(entry);
  if (typeof needed === 'string') return needed === 'public';
  if (may(authorizer, needed)) return true;
  // Sidecar proxies must know the providers of the tokens that they check.
  return (
    entry.kind === JWT_PROVIDER &&
    authorizer.allowsAny('service', 'write', tenant(tenantOf(entry.name).partition, ANY_NAMESPACE))
  );
}

/** Throws an `AccessError` unless the token may read this entry. */
export function enforceEntryRead(grant: Grant, entry: Pick<EntryRow, 'kind' | 'name'>): void {
  if (canReadEntry(grant.authorizer, entry)) return;
  const needed = readRequirement(entry);
  throw typeof needed === 'string' ? forbidden() : denied(grant, needed);
}

/** Returns what the rules lack for the first of these entries that they hide. */
export function lacksForEntries(authorizer: Authorizer, entries: readonly EntryRow[]): readonly Lack[] {
  const hidden = entries.values().filter((entry) => !canReadEntry(authorizer, entry));
  const needed = hidden.take(HIDDEN_ROWS_MAX).map(readRequirement);
  return lacksAmong(authorizer, needed.filter((one) => typeof one !== 'string').toArray());
}

export function readRequirement({ kind, name }: Pick<EntryRow, 'kind' | 'name'>): Requirement | 'public' | 'nobody' {
  const readers = entryKind(kind)?.read ?? 'nobody';
  if (readers === 'public' || readers === 'nobody') return readers;
  if (readers === 'operator') return toRead.operator();
  return readers === 'mesh' ? toRead.mesh(name) : requirementOf(readers, 'read', name);
}

/** Queries without a name need no permission: nobody finds them who does not know their id. */
function enforceQuery(grant: Grant, { value }: GivenEntry, replaced: EntryRow | undefined): void {
  for (const text of [value, replaced?.value]) {
    const name = queryName(text);
    if (name !== undefined) enforce(grant, toWrite.query(name));
  }
}

/** What the permissions for a query are about; undefined if it needs none. */
export function queryName(value: string | undefined): string | undefined {
  const query = parsed(value) as { Name?: unknown; Template?: { Type?: unknown } | null };
  const name = String(query.Name ?? '');
  return name !== '' || query.Template?.Type ? name : undefined;
}

/** Commands come from other processes, too: an entry that is no JSON object is refused. */
function parsed(value: string | undefined): object {
  if (value === undefined) return {};
  try {
    const entry: unknown = JSON.parse(value);
    if (typeof entry === 'object' && entry !== null) return entry;
  } catch {
    // Refused below.
  }
  throw forbidden();
}

/**
 * Yields the qualified names of the targets of routes, splits, redirects and failovers, at any depth. Services of peers and of other
 * partitions are left out, because their exports decide who reaches them.
 */
function* servicesIn(value: unknown, entry: StoredName): Generator<StoredName> {
  if (typeof value !== 'object' || value === null) return;
  const own = tenantOf(entry);
  const [service, namespace, partition] = ['Service', 'Namespace', 'Partition'].map((member) => textIn(value, member));
  const target = tenant(partition || own.partition, namespace || own.namespace);
  const isLocal = !(value as { readonly Peer?: unknown }).Peer && target.partition === own.partition;
  if (isLocal && (service || namespace)) yield qualify(target, service || localName(entry));
  for (const [member, part] of Object.entries(value)) if (!FREE_FORM.has(member)) yield* servicesIn(part, entry);
}

function textIn(object: object, member: string): string {
  const value = (object as Readonly<Record<string, unknown>>)[member];
  return typeof value === 'string' ? value : '';
}
