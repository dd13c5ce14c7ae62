import { createHash } from 'node:crypto';
import { hostId } from '@tribune/platform/system';

/**
 * The id that Consul gives a new node on this machine with `disable_host_node_id = false`: the same again when the data
 * folder is lost. Undefined when the machine has no id.
 */
export function nodeIdOfHost(read?: (path: string) => string): string | undefined {
  const id = hostId(read);
  if (id === undefined) return undefined;
  // Hashed, because ids of machines are less evenly distributed than random ones.
  return withDashes(createHash('sha512').update(withDashes(id)).digest('hex').slice(0, 32));
}

const withDashes = (hex: string): string => hex.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5');
