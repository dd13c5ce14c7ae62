/**
 * A tenant is a namespace in an admin partition. Inside Tribune, the tenant is a part of each stored name, so tables, topics, caches
 * and access rules separate tenants by comparing names. Names of the default tenant have no prefix. Only this file knows the form.
 */
export interface Tenant {
  readonly partition: string;
  readonly namespace: string;
}

/**
 * The switch for namespaces and admin partitions. Requests are parsed and responses printed by its position, which `hasTenants` in
 * `model` derives from the replicated state. An agent's `Tenancy` follows that state, and a request keeps what it found.
 */
export interface Tenancy {
  readonly hasTenants: boolean;
}

declare const STORED: unique symbol;

/** A name together with its tenant. Only the functions of this file produce one. At run time it is a plain string. */
export type StoredName = string & { readonly [STORED]: true };

/** Any string that is not known to be a {@link StoredName}, so that qualifying a name twice does not compile. */
export type LocalName = string & { readonly [STORED]?: never };

/** A record as a client gives it, before its names are qualified. */
export type Local<T> = T extends StoredName
  ? string
  : T extends Uint8Array | Function
    ? T
    : string extends keyof T
      ? T
      : { [Field in keyof T]: Local<T[Field]> };

/** The name of the built-in partition, and of the built-in namespace of each partition. */
export const DEFAULT_NAME = 'default';
/** In place of a namespace, this stands for all namespaces of the partition. */
export const ANY_NAMESPACE = '*';
export const DEFAULT_TENANT: Tenant = Object.freeze({ partition: DEFAULT_NAME, namespace: DEFAULT_NAME });

/** U+001F sorts before all printable characters, and has no meaning in keys, topics or table keys. */
const MARKER = '\x1f';
const MARKER_CODE = MARKER.charCodeAt(0);
/** Messages quote names as Go or as JSON does, and both escape the marker. */
const WRITTEN_MARKER = `(?:${MARKER}|\\\\x1f|\\\\u001f)`;
const QUALIFIER = new RegExp(`${WRITTEN_MARKER}([a-z0-9-]+)${WRITTEN_MARKER}([a-z0-9-]+|\\*)${WRITTEN_MARKER}`, 'g');

export const TENANT_NAME_LENGTH_MAX = 64;
const DNS_LABEL = /^[a-z0-9](?:[a-z0-9-]*[a-z0-9])?$/i;

/** Names of tenants are case-insensitive, and an empty name means `default`. */
export const tenant = (partition?: string, namespace?: string): Tenant => ({
  partition: partition?.toLowerCase() || DEFAULT_NAME,
  namespace: namespace?.toLowerCase() || DEFAULT_NAME,
});

/** Says why a string cannot name a namespace or a partition. */
export function tenantNameProblem(name: string): string | undefined {
  if (name.length > TENANT_NAME_LENGTH_MAX) return `must have at most ${TENANT_NAME_LENGTH_MAX} characters`;
  return DNS_LABEL.test(name) ? undefined : 'must consist of letters, digits and inner hyphens';
}

export const isStoredLabel = (name: string): boolean => !tenantNameProblem(name) && name === name.toLowerCase();

/** Objects of a whole partition, such as nodes, are stored in its namespace `default`. */
export const partitionScope = ({ partition }: Tenant): Tenant => ({ partition, namespace: DEFAULT_NAME });

export const isSameTenant = (a: Tenant, b: Tenant): boolean =>
  a.partition === b.partition && a.namespace === b.namespace;

export const isDefaultTenant = (of: Tenant): boolean => isSameTenant(of, DEFAULT_TENANT);

/** Returns the stored form of a name. The caller has validated the tenant, and rejected names that {@link isQualified}. */
export const qualify = (of: Tenant, name: LocalName): StoredName =>
  (isDefaultTenant(of) ? name : `${MARKER}${of.partition}${MARKER}${of.namespace}${MARKER}${name}`) as StoredName;

/** Returns the stored name of an object that belongs to a whole partition, such as a node. */
export const inPartition = (partition: string, name: LocalName): StoredName =>
  qualify({ partition, namespace: DEFAULT_NAME }, name);

/** Returns the stored form of `name` in the tenant of the stored name `other`. */
export const qualifyLike = (other: StoredName, name: LocalName): StoredName =>
  (other.slice(0, localStart(other)) + name) as StoredName;

/** Returns the stored name of an object that no tenant's name qualifies, such as a CA root, a token's hash or a node's own check. */
export const unscoped = (name: LocalName): StoredName => qualify(DEFAULT_TENANT, name);

/** Qualifies a name from a place that has only the default tenant, such as a cluster of Consul's community edition. */
export const inDefaultTenant = (name: LocalName): StoredName => qualify(DEFAULT_TENANT, name);

/** The empty name of the default tenant. It stands for no name, and as a prefix for all keys of that tenant. */
export const NO_NAME = inDefaultTenant('');

/** Returns a name that was a {@link StoredName} when Tribune encoded it. The linter allows this only in decoders and fixtures. */
export const decodedName = (name: string): StoredName => name as StoredName;

/** The same for all names in a record. */
export const decodedNames = <T>(decoded: NoInfer<Local<T>>): T => decoded as T;

/** Returns a longer name in the same tenant, such as that of a sidecar or of a key below a prefix. */
export const withSuffix = (name: StoredName, suffix: LocalName): StoredName => (name + suffix) as StoredName;

/** Returns the first `length` characters of a name, such as a folder of a key. */
export const truncated = (name: StoredName, length: number): StoredName => name.slice(0, length) as StoredName;

/** Names of tenants are in lower case already, so the result is in the same tenant. */
export const lowerCased = (name: StoredName): StoredName => name.toLowerCase() as StoredName;

/** All qualified names of a partition begin with this. Names of the default tenant are not among them. */
export const partitionPrefix = (partition: string): StoredName => `${MARKER}${partition}${MARKER}` as StoredName;

/** Qualified names sort together: from the first of these strings up to, but not including, the second. */
export const QUALIFIED_RANGE = [MARKER as StoredName, String.fromCharCode(MARKER_CODE + 1)] as const;

/** Whether a name begins with the marker. A user's name that does would pose as a name of another tenant. */
export const isQualified = (name: string): boolean => name.charCodeAt(0) === MARKER_CODE;

export const localName = (name: string): string => (isQualified(name) ? name.slice(localStart(name)) : name);

/** Returns a stored name as a response shows it. Without tenants, a user's own name can begin with the marker, and stays whole. */
export const shownName = (name: string, hasTenants: boolean): string => (hasTenants ? localName(name) : name);

export function tenantOf(name: StoredName): Tenant {
  const end = localStart(name);
  if (end === 0) return DEFAULT_TENANT;
  const middle = name.indexOf(MARKER, 1);
  return { partition: name.slice(1, middle), namespace: name.slice(middle + 1, end - 1) };
}

/** Whether a tenant is `scope`, whose namespace can be {@link ANY_NAMESPACE}. */
export const isWithin = (scope: Tenant, { partition, namespace }: Tenant): boolean =>
  partition === scope.partition && (namespace === scope.namespace || scope.namespace === ANY_NAMESPACE);

export const isInTenant = (scope: Tenant, name: StoredName): boolean => isWithin(scope, tenantOf(name));

/** Whether a stored key begins with a stored prefix. The empty prefix covers only the default tenant. */
export const isUnder = (prefix: StoredName, key: StoredName): boolean =>
  prefix === '' ? !isQualified(key) : key.startsWith(prefix);

/** Rewrites the stored names in a message for people: `team/web`, or `partition/team/web` outside the default partition. */
export const readable = (message: string): string =>
  message.replace(QUALIFIER, (_, partition: string, namespace: string) =>
    partition === DEFAULT_NAME ? `${namespace}/` : `${partition}/${namespace}/`,
  );

/** Returns one stored name as {@link readable} writes it. */
export const displayName = (name: string): string => (isQualified(name) ? readable(name) : name);

/** Removes the tenants from the stored names in a message, for a response to a request that has named its tenant. */
export const withLocalNames = (message: string): string => message.replace(QUALIFIER, '');

/** Returns where the local name begins, which is 0 for a name without a complete qualifier. */
function localStart(name: string): number {
  if (!isQualified(name)) return 0;
  const middle = name.indexOf(MARKER, 1);
  return middle < 0 ? 0 : name.indexOf(MARKER, middle + 1) + 1;
}
