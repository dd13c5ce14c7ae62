import { readFileSync } from 'node:fs';
import { IS_WINDOWS } from './system';
import { machineGuid } from './windows/registry';

/** Where Linux keeps an ID of the machine; the first one that is there counts. */
const SOURCES = ['/sys/class/dmi/id/product_uuid', '/etc/machine-id', '/proc/sys/kernel/random/boot_id'];

/** Returns the ID of this machine as 32 hexadecimal digits, if it has one. */
export function hostId(read?: (path: string) => string): string | undefined {
  const texts = IS_WINDOWS && !read ? [machineGuid()] : SOURCES.map(read ?? readIfThere);
  return texts.map((text) => text.trim().toLowerCase().replaceAll('-', '')).find((id) => /^[0-9a-f]{32}$/.test(id));
}

function readIfThere(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
