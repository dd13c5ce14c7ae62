import { quoteGo, type Type } from '@tribune/http-api';
import { referredName, type ReferredTenant } from '@tribune/model';
import {
  ANY_NAMESPACE,
  decodedName,
  DEFAULT_NAME,
  localName,
  NO_NAME,
  qualify,
  tenant,
  tenantNameProblem,
  tenantOf,
  type StoredName,
  type Tenant,
} from '@tribune/tenancy';
import { WILDCARD, type Entry, type Kind } from '../kind';
import { mapReferences, type Fields, type ReferenceRule } from './references';
import { scopeProblem, storedEntryName } from './scope';

/*
 * Clients and the state store have entries with local names and the members `Partition` and `Namespace`. In memory, an entry's name
 * and all its references are qualified, so the code that uses entries compares names and needs no tenant.
 */

/** The keys of this kind's `Services` are references, written as `partition/namespace/name`. */
const BOUND_GATEWAY = 'bound-api-gateway';

/** Qualifies the names of an entry that a `TenantReading` has read. `name` is its stored name. */
export function qualifiedEntry<E extends Entry>({ type, kind }: Kind<E>, entry: E, name: StoredName): E {
  const qualified = mapReferences(type, entry, entry, (one, rule, part) => ({
    ...part,
    ...qualifiedReference(one, rule, name),
  })) as Fields;
  const { Partition: _partition, Namespace: _namespace, ...rest } = qualified;
  return { ...rest, Name: name, ...(kind === BOUND_GATEWAY && withServiceKeys(rest, readPath)) } as unknown as E;
}

function qualifiedReference(one: Fields, { field }: ReferenceRule, owner: StoredName): Fields {
  const { Partition, Namespace } = one as ReferredTenant;
  const given = String(one[field]);
  // As in Consul, a source in another cluster does not inherit the namespace of the destination.
  const isForeignSource = 'Precedence' in one && isForeign(one);
  const named = { Partition, Namespace: Namespace || (isForeignSource ? DEFAULT_NAME : '') };
  if (given !== '') return { [field]: referredName(owner, given, named) };
  const implied = field === 'Service' ? referredName(owner, localName(owner), named) : owner;
  return implied === owner ? {} : { Service: implied, isImplied: true };
}

const isForeign = ({ Peer, SamenessGroup }: Fields): boolean => Boolean(Peer || SamenessGroup);

/** Qualifies an entry that a client has sent. Its own members take precedence over `request`. A text is the problem. */
export function placedEntry<E extends Entry>(kind: Kind<E>, entry: E, request: Tenant): E | string {
  const { Partition, Namespace } = entry as ReferredTenant;
  const own = tenant(Partition || request.partition, Namespace || request.namespace);
  if (kind.scope && Namespace && own.namespace !== DEFAULT_NAME)
    return `${kind.kind} config entries exist only in the namespace ${quoteGo(DEFAULT_NAME)}`;
  let problem = scopeProblem(kind, own) ?? tenantProblem(entry as ReferredTenant, entry.Name === WILDCARD);
  mapReferences(kind.type, entry, entry, (one, rule, part) => {
    problem ??= referenceProblem(one, rule, own);
    return part;
  });
  return problem ?? qualifiedEntry(kind, entry, entry.Name === '' ? NO_NAME : storedEntryName(kind, own, entry.Name));
}

function referenceProblem(one: Fields, rule: ReferenceRule, own: Tenant): string | undefined {
  const { Partition } = one as ReferredTenant;
  const name = String(one[rule.field]);
  const place = name === '' ? 'a reference' : `the reference to ${quoteGo(name)}`;
  const problem = tenantProblem(one, rule.allowsAnyNamespace === true && name === WILDCARD);
  if (problem !== undefined) return `${place}: ${problem}`;
  if (!Partition || Partition.toLowerCase() === own.partition) return undefined;
  if (isForeign(one)) return `${place}: Partition cannot be set with Peer or SamenessGroup`;
  return rule.staysInPartition ? `${place}: it must be in the same partition` : undefined;
}

/** Says why the members name no tenant. */
export function tenantProblem({ Partition, Namespace }: ReferredTenant, allowsAny: boolean): string | undefined {
  const problemOf = (title: string, name = ''): string | undefined => {
    const problem = name === '' ? undefined : tenantNameProblem(name);
    return problem && `invalid ${title} ${quoteGo(name)}: it ${problem}`;
  };
  if (Namespace !== ANY_NAMESPACE) return problemOf('Partition', Partition) ?? problemOf('Namespace', Namespace);
  return allowsAny ? problemOf('Partition', Partition) : 'a wildcard namespace needs a wildcard name';
}

/** Prints a qualified entry with local names and their tenants. */
export function printedWithTenants({ type, kind }: Kind, entry: Entry): Fields {
  const printed = printedReferences(type, entry, entry.Name) as Fields;
  const { partition, namespace } = tenantOf(entry.Name);
  return {
    ...printed,
    ...('Name' in printed && { Name: localName(entry.Name) }),
    ...(kind === BOUND_GATEWAY && withServiceKeys(printed, pathOf)),
    Partition: partition,
    Namespace: namespace,
  };
}

/** The same for a part of the entry named `owner`. */
export const printedReferences = (type: Type<unknown>, value: unknown, owner: StoredName): unknown =>
  mapReferences(type, value, type.print(value, false), (one, rule, part) => printedReference(one, rule, part, owner));

function printedReference(one: Fields, rule: ReferenceRule, part: Fields, owner: StoredName): Fields {
  const { field, members, isShownAsGiven } = rule;
  const name = String(one[field]);
  const local = name === '' ? part : { ...part, [field]: one['isImplied'] ? undefined : localName(name) };
  if (isShownAsGiven || (name === '' && field === 'Name')) return local;
  const { partition, namespace } = tenantOf(decodedName(name) || owner);
  const hasPartition = members.includes('Partition') && !isForeign(one);
  return { ...local, Namespace: namespace, ...(hasPartition && { Partition: partition }) };
}

/** Prints an entry that a `TenantReading` has read, with the tenants that it names. Nothing is filled in. */
export function printedAsGiven({ type }: Kind, entry: Entry): Fields {
  const named = ({ Partition, Namespace }: ReferredTenant): Fields => ({
    ...(Partition && { Partition }),
    ...(Namespace && { Namespace }),
  });
  const printed = mapReferences(type, entry, type.print(entry, false), (one, _, part) => ({ ...part, ...named(one) }));
  return { ...(printed as Fields), ...named(entry as ReferredTenant) };
}

const withServiceKeys = ({ Services }: Fields, rename: (key: string) => string): Fields => ({
  Services: Object.fromEntries(Object.entries(Services ?? {}).map(([key, routes]) => [rename(key), routes])),
});

function pathOf(name: string): string {
  const { partition, namespace } = tenantOf(decodedName(name));
  return `${partition}/${namespace}/${localName(name)}`;
}

function readPath(path: string): string {
  const [partition, namespace, ...name] = path.split('/');
  return name.length === 0 ? path : qualify(tenant(partition, namespace), name.join('/'));
}
