import { accessSync, constants, existsSync } from 'node:fs';
import { join } from 'node:path';
import type { AgentConfig } from '@tribune/config';
import { DiskFiles, makeFolder, type WriteOptions } from '@tribune/platform';
import type { NodeFile, OwnerWelcome } from '@tribune/protocol';
import type { Volume } from '../node/component/file-copy';
import { DIRECTORY_ID_FILE, hasFiles, MARKS_DIRECTORY, readShare, writeShare } from '../node/shares';

/** A component's own `data_dir`. Earlier versions know no other state, so it is kept current for as long as it is there. */
export class OwnVolume implements Volume {
  isShared = false;
  private readonly disk = new DiskFiles();

  private constructor(
    private readonly path: string,
    private readonly kinds: readonly string[],
  ) {}

  /** With `pieces.owner`, the key `data_dir` is meant for the owner, unless a component has run in that directory before. */
  static of({ keys: { data_dir: path }, pieces: { here, fixed } }: AgentConfig): Volume | undefined {
    if (path === '') return undefined;
    const hasState = here.some(hasFiles) && existsSync(join(path, 'node-id'));
    return hasState || (fixed && isWritable(path)) ? new OwnVolume(path, here) : undefined;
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

  write(path: string, text: string, options: WriteOptions): Promise<void> {
    return this.disk.write(join(this.path, path), text, options);
  }

  append(path: string, text: string): Promise<void> {
    return this.disk.append(join(this.path, path), text);
  }

  remove(path: string): Promise<void> {
    return this.disk.remove(join(this.path, path));
  }

  /**
   * A volume has the last word if no other copy has run since. Otherwise nothing is dropped from either side. Of two versions of
   * one file, the owner's is then the newer one, unless the volume comes from a release that did not attach.
   */
  async merge({ files: owners, isCopyCurrent }: OwnerWelcome, copyId: string): Promise<readonly NodeFile[]> {
    const own = await this.read();
    const isNamed = this.copyId !== undefined;
    const both = isNamed ? [...own, ...owners] : [...owners, ...own];
    const [stored, merged] = [byPath(own), byPath(isCopyCurrent && (isNamed || own.length > 0) ? own : both)];
    const lacking = [...merged.values()].filter(({ path, text }) => stored.get(path)?.text !== text);
    await writeShare(this.disk, this.path, lacking, true);
    // The name is written last, so that a volume with a name is complete.
    await this.name(copyId);
    return [...merged.values()];
  }

  async name(copyId: string): Promise<void> {
    if (this.copyId !== copyId) await writeShare(this.disk, this.path, [{ path: this.copyFile, text: copyId }], true);
  }

  private get copyFile(): string {
    return `${MARKS_DIRECTORY}/${this.kinds.filter(hasFiles).join('+')}.copy`;
  }
}

const byPath = (files: readonly NodeFile[]): Map<string, NodeFile> =>
  new Map(files.map(({ path, text = '' }) => [path, { path, text }]));

function isWritable(path: string): boolean {
  try {
    makeFolder(path, 0o755);
    accessSync(path, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}
