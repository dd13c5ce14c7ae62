import { join } from 'node:path';
import type { StateFiles } from '@tribune/platform';
import type { ComponentHello, NodeFile } from '@tribune/protocol';
import { hasFiles, isFileOf, MARKS_DIRECTORY, readShare, writeShare } from '../shares';

type Holder = Pick<ComponentHello, 'kinds' | 'copy'>;

const ATTENDANCE_FILE = `${MARKS_DIRECTORY}/attendance`;
const RELOAD_FILE = `${MARKS_DIRECTORY}/reload-id`;
const holderFileOf = (kind: string): string => `${MARKS_DIRECTORY}/${kind}.holder`;

/**
 * The files that the owner keeps for its components, at the paths that a combined agent uses. It records whose copy has last
 * changed them, so that a component that was replaced can never write an older state back.
 */
export class OwnerFiles {
  private last: Promise<unknown> = Promise.resolve();
  private readonly holders = new Map<string, string | undefined>();

  constructor(
    private readonly disk: StateFiles,
    private readonly root: string,
  ) {}

  /** The result includes every change that was requested before. */
  read({ kinds, copy }: Holder): Promise<{ readonly files: readonly NodeFile[]; readonly isCopyCurrent: boolean }> {
    return this.inOrder(async () => {
      const isCopyCurrent = kinds.filter(hasFiles).every((kind) => (this.holderOf(kind) ?? copy) === copy);
      return { files: await readShare(this.disk, this.root, kinds), isCopyCurrent };
    });
  }

  /** Makes this copy the current one, and then applies its changes. */
  write({ kinds, copy }: Holder, files: readonly NodeFile[], durable: boolean): Promise<void> {
    return this.inOrder(async () => {
      const foreign = files.find(({ path }) => !isFileOf(kinds, path));
      if (foreign) throw new Error(`${kinds.join()} may not write ${JSON.stringify(foreign.path)}`);
      for (const kind of kinds.filter((one) => hasFiles(one) && this.holderOf(one) !== copy)) {
        await this.save([{ path: holderFileOf(kind), text: copy }], true);
        this.holders.set(kind, copy);
      }
      await this.save(files, durable);
    });
  }

  /** The file has two lines, each with a list of kinds: those that the node has, and those that are missing. */
  missing(): readonly string[] {
    return this.disk.read(join(this.root, ATTENDANCE_FILE))?.split('\n')[1]?.split(',') ?? [];
  }

  saveAttendance(expected: readonly string[], missing: readonly string[]): Promise<void> {
    return this.inOrder(() =>
      this.save([{ path: ATTENDANCE_FILE, text: `${expected.join()}\n${missing.join()}\n` }], true),
    );
  }

  /** A component that was away during a reload learns of it even after a restart of the owner. */
  reloadId(): string {
    return this.disk.read(join(this.root, RELOAD_FILE)) ?? '';
  }

  /** A full disk must not keep the attached components from their reload, so this never rejects. */
  saveReloadId(text: string): Promise<void> {
    return this.inOrder(() => this.save([{ path: RELOAD_FILE, text }], false)).catch(() => undefined);
  }

  async settled(): Promise<void> {
    await this.last;
  }

  private holderOf(kind: string): string | undefined {
    if (!this.holders.has(kind)) this.holders.set(kind, this.disk.read(join(this.root, holderFileOf(kind))));
    return this.holders.get(kind);
  }

  private save(files: readonly NodeFile[], durable: boolean): Promise<void> {
    return writeShare(this.disk, this.root, files, durable);
  }

  private inOrder<T>(work: () => Promise<T>): Promise<T> {
    const result = this.last.then(work);
    this.last = result.catch(() => undefined);
    return result;
  }
}
