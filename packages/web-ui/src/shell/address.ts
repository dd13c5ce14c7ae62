/** An address of the UI: `/ui/[_<partition>/][~<namespace>/]<datacenter>/<place>/<path…>?<query>`, as in Consul's. */
export interface Address {
  /** These two are empty if the address does not name them. */
  readonly partition: string;
  readonly namespace: string;
  readonly datacenter: string;
  /** The first part after the datacenter, such as `services`. */
  readonly place: string;
  /** The other parts, decoded. A folder of keys ends in ''. */
  readonly path: readonly string[];
  readonly query: URLSearchParams;
}

/** Consul's names for places that are called differently here. */
const OTHER_NAMES: Readonly<Record<string, string>> = { acls: 'access' };
/** Consul's page for a service that only configuration entries name. */
const ROUTING = 'routing-config';
/** Where identity providers send the browser back to. As in Consul, without a datacenter. */
const CALLBACK = 'oidc/callback';
/** The partition (`_`), the namespace (`~`) and the peer of an imported service (`:`) stand before the datacenter. */
const PREFIX = /^[_~:]/;

export function parseAddress(pathname: string, search: string, contentPath: string, home: string): Address {
  const parts = pathname.startsWith(contentPath) ? pathname.slice(contentPath.length).split('/') : [];
  const query = new URLSearchParams(search);
  const prefixes = prefixesOf(parts);
  const named = (sign: string): string =>
    decoded(prefixes.find((part) => part.startsWith(sign))?.slice(1) ?? '').toLowerCase();
  const tenant = { partition: named('_'), namespace: named('~') };
  if (parts.join('/') === CALLBACK) return { ...tenant, datacenter: home, place: 'sign-in', path: ['callback'], query };
  const [datacenter = '', place = '', ...path] = parts.slice(prefixes.length).map(decoded);
  if (place === ROUTING && path[0])
    return { ...tenant, datacenter, place: 'services', path: [path[0], 'routing'], query };
  return {
    ...tenant,
    datacenter: datacenter || home,
    place: OTHER_NAMES[place] ?? (place || 'overview'),
    path: path.length === 1 && path[0] === '' ? [] : path,
    query,
  };
}

function prefixesOf(parts: readonly string[]): readonly string[] {
  const end = parts.findIndex((part) => !PREFIX.test(part));
  return end < 0 ? parts : parts.slice(0, end);
}

/** Returns the same path without its partition and namespace. */
export function withoutTenant(pathname: string, contentPath: string): string {
  const parts = pathname.slice(contentPath.length).split('/');
  return contentPath + parts.slice(prefixesOf(parts).length).join('/');
}

/** Each part is encoded: names contain slashes, percent signs and spaces. */
export function addressOf(
  contentPath: string,
  parts: readonly string[],
  query: Readonly<Record<string, string>> = {},
): string {
  const asked = new URLSearchParams(Object.entries(query).filter(([, value]) => value !== '')).toString();
  return `${contentPath}${parts.map(encodeURIComponent).join('/')}${asked && `?${asked}`}`;
}

function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}
