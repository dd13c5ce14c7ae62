/** Lists the names in a command, so that admission can check their form and find the tenants in which the command writes. */
import { CHOSEN_ADDRESSES, entryKind, type HealthCheck, type ServiceInstance } from '@tribune/model';
import { quoteGo } from '@tribune/http-api';
import { tenantOfRow, type Command, type EntryRow, type TxnOperation } from '@tribune/state-store';
import {
  ANY_NAMESPACE,
  DEFAULT_NAME,
  DEFAULT_TENANT,
  isQualified,
  isSameTenant,
  isStoredLabel,
  localName,
  NO_NAME,
  qualify,
  readable,
  tenantOf,
  type StoredName,
  type Tenant,
} from '@tribune/tenancy';

/** A row that a command reads, writes or deletes. */
export interface Subject {
  /** If the row is written, these names must all be in one tenant. */
  readonly names: readonly StoredName[];
  /** If the row is written, its node must be in the partition of its names. */
  readonly node?: StoredName;
  /** These names only refer to other rows. */
  readonly others?: readonly StoredName[];
  /** These names are stored without a tenant, and get that of the row when they are used. */
  readonly references?: unknown;
  readonly isWritten: boolean;
}

type Check = Pick<HealthCheck, 'node' | 'checkId' | 'serviceId' | 'serviceName'>;
type Instance = Pick<ServiceInstance, 'id' | 'service' | 'proxy'>;

export function subjectsOf(command: Command): readonly Subject[] {
  switch (command.type) {
    case 'kv':
      return [{ names: [command.operation.key], isWritten: 'value' in command.operation }];
    case 'txn':
      return command.operations.flatMap(subjectsOfOperation);
    case 'register':
      return [
        ofNode(command.node.node, true),
        ...(command.service ? [ofInstance(command.node.node, command.service, true)] : []),
        ...command.checks.map((check) => ofCheck(check, true)),
      ];
    case 'deregister':
      return [
        { names: [command.serviceId ?? NO_NAME, command.checkId ?? NO_NAME], node: command.node, isWritten: false },
      ];
    case 'override':
      return [{ names: [command.serviceId ?? NO_NAME], node: command.node, isWritten: false }];
    case 'lease-end':
      return [{ names: command.leases.map(({ instance }) => instance), isWritten: false }];
    case 'coordinate-update':
      return command.updates.map(({ node }) => ofNode(node, false));
    case 'session-create': {
      const { tenant = DEFAULT_TENANT, node, serviceChecks } = command.session;
      return [{ names: [qualify(tenant, '')], node, others: serviceChecks?.map(({ id }) => id), isWritten: true }];
    }
    case 'entry-set':
      return isOwnedByTenant(command.kind) ? [ofEntry(command)] : [];
    case 'batch':
      return [...command.operations.flatMap(subjectsOfOperation), ...command.entries.flatMap(subjectsOf)];
    default:
      return [];
  }
}

function subjectsOfOperation(one: TxnOperation): readonly Subject[] {
  if (one.kind === 'kv') return subjectsOf({ type: 'kv', operation: one.operation } as Command);
  const isWritten = one.verb === 'set' || one.verb === 'cas';
  if (one.kind === 'node') return [ofNode(one.node.node, isWritten)];
  if (one.kind === 'service') return [ofInstance(one.node, one.service, isWritten)];
  return one.kind === 'check' ? [ofCheck(one.check, isWritten)] : [];
}

const ofNode = (node: StoredName, isWritten: boolean): Subject => ({ names: [node], node, isWritten });

const ofInstance = (node: StoredName, { id, service, proxy }: Instance, isWritten: boolean): Subject => ({
  names: [id, service],
  node,
  references: proxy,
  isWritten,
});

/** A node's own checks have plain ids, in every partition. */
const ofCheck = ({ node, checkId, serviceId, serviceName }: Check, isWritten: boolean): Subject =>
  serviceId === ''
    ? { names: isQualified(checkId) ? [node, checkId] : [node], node, isWritten }
    : { names: [checkId, serviceId], node, others: [serviceName], isWritten };

/** Other entries belong to the whole cluster, or have the names that a peered cluster gives them. */
function isOwnedByTenant(kind: string): boolean {
  const history = entryKind(kind)?.history;
  return kind === CHOSEN_ADDRESSES || (history !== undefined && history !== 'operator');
}

function ofEntry({ kind, name, value }: Pick<EntryRow, 'kind' | 'name' | 'value'>): Subject {
  const { partition, namespace } = tenantOfRow({ table: 'entries', row: { kind, name, value } as EntryRow });
  const history = entryKind(kind)?.history;
  // The intentions for all namespaces belong to the partition.
  const isForAll = history === 'intention' && namespace === ANY_NAMESPACE;
  const owner = qualify({ partition, namespace: isForAll ? DEFAULT_NAME : namespace }, localName(name));
  const isConfiguration = history === 'config' || history === 'intention';
  return {
    names: [owner],
    others: isForAll ? [] : [name],
    references: isConfiguration && /\\u001f/i.test(value) ? JSON.parse(value) : undefined,
    isWritten: true,
  };
}

/** Says why a row has a name that no entrance makes, or names of tenants that do not fit together. */
export function problemOf({ names, node = NO_NAME, others = [], references, isWritten }: Subject): string | undefined {
  const malformed = [...names, ...others, node].find((name) => !isWellFormed(name)) ?? markedText(references);
  if (malformed !== undefined) return `the name ${shown(malformed)} must not begin with the control character U+001F`;
  if (tenantOf(node).namespace !== DEFAULT_NAME) return `the node ${shown(node)} cannot be in a namespace`;
  if (!isWritten) return undefined;
  const owner = tenantOf(names[0]!);
  const foreign = names.find((name) => !isSameTenant(tenantOf(name), owner));
  if (foreign !== undefined) return `${shown(names[0]!)} and ${shown(foreign)} are in different namespaces`;
  const isOnForeignNode = node !== '' && tenantOf(node).partition !== owner.partition;
  return isOnForeignNode ? `the node ${shown(node)} is not in the partition ${quoteGo(owner.partition)}` : undefined;
}

/** Returns each tenant in which one of the rows is written, once. */
export function writtenTenants(subjects: readonly Subject[]): readonly Tenant[] {
  const tenants: Tenant[] = [];
  for (const { names, isWritten } of subjects) {
    const owner = tenantOf(names[0] ?? NO_NAME);
    if (isWritten && !tenants.some((known) => isSameTenant(known, owner))) tenants.push(owner);
  }
  return tenants;
}

/** A plain name is well formed, and so is what `qualify` makes of a valid tenant and a plain name. */
export function isWellFormed(name: StoredName): boolean {
  if (!isQualified(name)) return true;
  const [owner, local] = [tenantOf(name), localName(name)];
  return (
    isStoredLabel(owner.partition) &&
    isStoredLabel(owner.namespace) &&
    !isQualified(local) &&
    qualify(owner, local) === name
  );
}

function markedText(value: unknown): string | undefined {
  if (typeof value === 'string') return isQualified(value) ? value : undefined;
  if (typeof value !== 'object' || value === null) return undefined;
  return Object.values(value)
    .map(markedText)
    .find((text) => text !== undefined);
}

const shown = (name: string): string => quoteGo(readable(name));
