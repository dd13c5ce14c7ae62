import { writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { renameFileSync, syncDirectorySync } from '../system/files';

/**
 * Writes a small file that by default only its owner may read. A power failure leaves its old content or the new one, and the
 * new one once this has returned. It blocks for two syncs, so it is only for rare changes.
 */
export function replacePrivateFile(path: string, text: string, mode = 0o600): void {
  writeFileSync(`${path}.tmp`, text, { mode, flush: true });
  renameFileSync(`${path}.tmp`, path);
  syncDirectorySync(dirname(path));
}
