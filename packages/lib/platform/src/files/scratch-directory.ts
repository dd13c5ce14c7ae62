import { accessSync, constants } from 'node:fs';
import { tmpdir } from 'node:os';

/** The system's directory for temporary files, or `otherwise` if no file can be made there, as in a container with a read-only root. */
export function scratchDirectory(otherwise: string | undefined): string {
  try {
    accessSync(tmpdir(), constants.W_OK | constants.X_OK);
    return tmpdir();
  } catch {
    return otherwise || tmpdir();
  }
}
