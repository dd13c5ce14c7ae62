/** Says why a namespace or a partition cannot be written, or be written in. */
import { quoteGo } from '@tribune/http-api';
import {
  NAMESPACE,
  namespaceOfEntry,
  PARTITION,
  PARTITION_POOLS_MAX,
  type Namespace,
  type Partition,
} from '@tribune/model';
import {
  gossipPartitions,
  namespaceOf,
  partitionOf,
  type EntrySetCommand,
  type ReadTables,
} from '@tribune/state-store';
import { DEFAULT_NAME, isStoredLabel, tenantOf, type Tenant } from '@tribune/tenancy';
import { isWellFormed } from './command-names';

const VALUE_LENGTH_MAX = 65_536;

/** Says why nothing can be written in a tenant. */
export function absenceOf(tables: ReadTables, tenant: Tenant): string | undefined {
  return (
    absence('Partition', tenant.partition, partitionOf(tables, tenant.partition)) ??
    absence('Namespace', tenant.namespace, namespaceOf(tables, tenant))
  );
}

function absence(noun: string, name: string, stored: Namespace | Partition | undefined): string | undefined {
  if (!stored) return `${noun} ${quoteGo(name)} does not exist`;
  return stored.DeletedAt ? `${noun} ${quoteGo(name)} is being deleted` : undefined;
}

/** Checks the form of a command that writes the entry of a namespace or a partition. */
export function malformation({ kind, name, value, session }: EntrySetCommand): string | undefined {
  const local = kind === NAMESPACE ? namespaceOfEntry(name).namespace : name;
  if (!isWellFormed(name) || tenantOf(name).namespace !== DEFAULT_NAME || !isStoredLabel(local))
    return `the name of the ${kind} is not a lower-case DNS label`;
  if (session) return `a ${kind} cannot end with a session`;
  if (value.length > VALUE_LENGTH_MAX) return `a ${kind} has at most ${VALUE_LENGTH_MAX} characters of JSON`;
  const given = parsed(value);
  if (!given || !Object.entries(given).every(([member, part]) => MEMBERS.get(member)?.(part)))
    return `the ${kind} has a member that is unknown or of the wrong type`;
  return local === DEFAULT_NAME && 'DeletedAt' in given ? `the ${kind} "default" cannot be deleted` : undefined;
}

/** Checks a well-formed command against the other tenants. A deletion is never refused. */
export function conflictOf(tables: ReadTables, { kind, name, value }: EntrySetCommand): string | undefined {
  const given = JSON.parse(value) as Partition;
  if (given.DeletedAt) return undefined;
  const tenant = kind === PARTITION ? { partition: name, namespace: DEFAULT_NAME } : namespaceOfEntry(name);
  const stored = kind === PARTITION ? partitionOf(tables, name) : namespaceOf(tables, tenant);
  if (stored?.DeletedAt) return absenceOf(tables, tenant);
  if (kind === NAMESPACE) return absenceOf(tables, { ...tenant, namespace: DEFAULT_NAME });
  if (name === DEFAULT_NAME) return given.DisableGossip ? 'the partition "default" cannot disable gossip' : undefined;
  const pools = gossipPartitions(tables);
  return !given.DisableGossip && !pools.includes(name) && pools.length >= PARTITION_POOLS_MAX
    ? `at most ${PARTITION_POOLS_MAX} partitions can have a gossip pool: set DisableGossip if it has no client agents`
    : undefined;
}

const isText = (value: unknown): boolean => typeof value === 'string';
const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) >= 0;
const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const mapOf = (isPart: (part: unknown) => boolean) => (value: unknown) =>
  isObject(value) && Object.values(value).every(isPart);

const MEMBERS: ReadonlyMap<string, (value: unknown) => boolean> = new Map(
  Object.entries({
    ID: isText,
    HistoryAfter: isCount,
    Description: isText,
    ACLs: mapOf((ids) => Array.isArray(ids) && ids.every(isText)),
    Meta: mapOf(isText),
    Quota: mapOf(isCount),
    DisableGossip: (value: unknown) => typeof value === 'boolean',
    DeletedAt: (value: unknown) => isText(value) && value !== '',
  }),
);

function parsed(json: string): object | undefined {
  try {
    const value: unknown = JSON.parse(json);
    return isObject(value) ? value : undefined;
  } catch {
    return undefined;
  }
}
