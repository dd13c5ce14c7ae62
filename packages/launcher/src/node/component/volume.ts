import { accessSync, constants, existsSync } from 'node:fs';
import { join } from 'node:path';
import type { AgentConfig } from '@tribune/config';
import { DiskFiles, makeFolder } from '@tribune/platform';
import type { NodeFile } from '@tribune/protocol';
import { DIRECTORY_ID_FILE, hasFiles, MARKS_DIRECTORY, readShare, writeShare } from '../shares';

/** A component's own `data_dir`. Earlier versions know no other state, so it is kept current for as long as it is there. */
export class Volume {
  readonly disk = new DiskFiles();
  /** It is the owner's own directory, so the owner needs no changes. */
  isShared = false;

  private constructor(
    readonly path: string,
    private readonly kinds: readonly string[],
  ) {}

  /** With `pieces.owner`, the key `data_dir` is meant for the owner, unless a component has run in that directory before. */
  static of({ keys: { data_dir: path }, pieces: { here, hasFixedAddresses } }: AgentConfig): Volume | undefined {
    if (path === '') return undefined;
    const hasState = here.some(hasFiles) && existsSync(join(path, 'node-id'));
    if (hasState) return new Volume(path, here);
    return hasFixedAddresses && isWritable(path) ? new Volume(path, here) : undefined;
  }

  /** This is undefined until a version that attaches has used the volume. */
  get copyId(): string | undefined {
    return this.disk.read(join(this.path, this.copyFile));
  }

  compareWith(directoryId: string): void {
    this.isShared = this.disk.read(join(this.path, DIRECTORY_ID_FILE)) === directoryId;
  }

  read(): Promise<readonly NodeFile[]> {
    return readShare(this.disk, this.path, this.kinds);
  }

  /** The name is written last, so that a volume with a name is complete. */
  async fill(files: readonly NodeFile[], copyId: string): Promise<void> {
    await writeShare(this.disk, this.path, files, true);
    if (this.copyId !== copyId) await writeShare(this.disk, this.path, [{ path: this.copyFile, text: copyId }], true);
  }

  private get copyFile(): string {
    return `${MARKS_DIRECTORY}/${this.kinds.filter(hasFiles).join('+')}.copy`;
  }
}

function isWritable(path: string): boolean {
  try {
    makeFolder(path, 0o755);
    accessSync(path, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}
