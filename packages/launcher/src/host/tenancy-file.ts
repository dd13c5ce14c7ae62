import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileErrorText, type Logger } from '@tribune/platform';
import type { SwitchMemory } from '@tribune/replica';

/** An empty file in the data directory exists while namespaces and admin partitions are enabled. */
export function tenancyFile(dataPath: string, logger: Logger): SwitchMemory {
  const path = join(dataPath, 'tenancy-enabled');
  return {
    read: () => existsSync(path),
    write(isEnabled) {
      try {
        if (isEnabled) writeFileSync(path, '', { mode: 0o600 });
        else rmSync(path, { force: true });
      } catch (error) {
        logger.warn('cannot record whether tenancy is enabled', { reason: fileErrorText('write', path, error) });
      }
    },
  };
}
