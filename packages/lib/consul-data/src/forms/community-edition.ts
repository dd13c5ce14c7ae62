import type { PackedMap, PackedValue } from '@tribune/formats/msgpack';
import { ANY_NAMESPACE, DEFAULT_NAME, QUALIFIED_RANGE } from '@tribune/tenancy';

/*
 * Consul's community edition has no namespaces and partitions. It ignores these members, so it would take a reference to `team/web`
 * for one to its own `web`.
 */

const TENANT_MEMBERS = ['Namespace', 'Partition', 'SourceNS', 'SourcePartition'];
/** Users choose the keys below these members. */
const FREE_FORM = /^(?:(?:Node|Service|Legacy)?Meta|Config|Arguments|(?:Request|Response)Headers|Headers?)$/;

/** Whether parsed JSON names a namespace or partition other than `default`, at any depth. A wildcard includes `default`. */
export function namesOtherTenant(json: unknown, isOther = isOtherName): boolean {
  if (typeof json !== 'object' || json === null) return false;
  return Object.entries(json).some(([member, value]) =>
    typeof value === 'string'
      ? TENANT_MEMBERS.includes(member) && isOther(value)
      : !FREE_FORM.test(member) && namesOtherTenant(value, isOther),
  );
}

const isOtherName = (name: string): boolean => ![DEFAULT_NAME, ANY_NAMESPACE, ''].includes(name.toLowerCase());

interface Source {
  readonly Name: string;
  readonly Peer?: string;
}

/** Returns a configuration entry without the intentions of other tenants, or undefined if it refers to one in another way. */
export function communityEntry<E extends object>(entry: E): E | undefined {
  const { Sources, ...others } = entry as { readonly Sources?: readonly Source[] | null };
  if (namesOtherTenant(others)) return undefined;
  if (!Sources) return entry;
  // Sources are ordered by precedence, so the wildcard for `default` precedes the one for all namespaces.
  const kept = new Map<string, Source>();
  for (const source of Sources) {
    const key = `${source.Peer ?? ''}/${source.Name}`;
    if (!namesOtherTenant(source) && !kept.has(key)) kept.set(key, source);
  }
  return kept.size === 0 && Sources.length > 0 ? undefined : { ...entry, Sources: [...kept.values()] };
}

const MARKER = QUALIFIED_RANGE[0].charCodeAt(0);
const NAME_MEMBER = /(?:Name|Node|Key|Prefix|ID|Service|Peer|Check)s?$/;

/** Whether a name in a request or a record of Consul begins with the marker of qualified names. Values can begin with any byte. */
export function hasMarkedName(value: PackedValue | undefined, member = ''): boolean {
  if (Buffer.isBuffer(value)) return value[0] === MARKER && NAME_MEMBER.test(member);
  if (Array.isArray(value)) return (value as readonly PackedValue[]).some((item) => hasMarkedName(item, member));
  if (!(value instanceof Map)) return false;
  for (const [name, part] of value as PackedMap) if (hasMarkedName(part, name) && !FREE_FORM.test(name)) return true;
  return false;
}
