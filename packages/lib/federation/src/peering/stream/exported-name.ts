import { DEFAULT_NAME, localName, qualify, tenantOf, type StoredName } from '@tribune/tenancy';

const NAMESPACED = /^default\/([a-z0-9](?:[a-z0-9-]{0,62}[a-z0-9])?)\/(.+)$/s;

/**
 * Returns the name by which a peer knows a stored name: `web`, or `default/team/web` outside the default namespace. A peer without
 * namespaces therefore never takes `team/web` for `web`. The partition is always `default`, since each side has its own.
 */
export function exportedName(name: StoredName): string {
  const { namespace } = tenantOf(name);
  return namespace === DEFAULT_NAME ? localName(name) : `${DEFAULT_NAME}/${namespace}/${localName(name)}`;
}

/** Returns the stored name of an {@link exportedName} in the importing partition. */
export function importedName(partition: string, exported: string): StoredName {
  const [, namespace = DEFAULT_NAME, name = exported] = NAMESPACED.exec(exported) ?? [];
  return qualify({ partition, namespace }, name);
}
