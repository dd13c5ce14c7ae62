import { localName, truncated, withSuffix, type StoredName } from '@tribune/tenancy';

/**
 * A named port of a service in the mesh is called `<service>:<port>`, such as `api:admin`: in configuration entries, intentions, exports and
 * gateways, each of which can concern a whole service or one of its ports.
 */
export interface NamedPort {
  readonly service: StoredName;
  readonly port: string;
}

/** Undefined for the name of a service. */
export function namedPort(name: StoredName): NamedPort | undefined {
  const at = name.lastIndexOf(':');
  return at > 0 && at < name.length - 1 ? { service: truncated(name, at), port: name.slice(at + 1) } : undefined;
}

/** @param port '' for the service itself */
export const portNameOf = (service: StoredName, port: string): StoredName =>
  port === '' ? service : withSuffix(service, `:${port}`);

/** In names of hosts, the port comes first: `admin.api`. */
export function hostNameOf(name: StoredName): string {
  const found = namedPort(name);
  return found ? `${found.port}.${localName(found.service)}` : localName(name);
}
