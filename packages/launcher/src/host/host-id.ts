import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';

/** Where Linux keeps an id of the machine; the first one that is there counts. */
const SOURCES = ['/sys/class/dmi/id/product_uuid', '/etc/machine-id', '/proc/sys/kernel/random/boot_id'];
const HEX = /^[0-9a-f]{32}$/;

/**
 * The id that Consul gives a new node on this machine with `disable_host_node_id = false`: the same again when the data
 * folder is lost. Undefined when the machine has no id.
 */
export function nodeIdOfHost(read: (path: string) => string = readIfThere): string | undefined {
  const hostId = SOURCES.map((path) => read(path).trim().toLowerCase().replaceAll('-', '')).find((id) => HEX.test(id));
  if (hostId === undefined) return undefined;
  // Hashed, because ids of machines are less evenly distributed than random ones.
  return withDashes(createHash('sha512').update(withDashes(hostId)).digest('hex').slice(0, 32));
}

const withDashes = (hex: string): string => hex.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5');

function readIfThere(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
