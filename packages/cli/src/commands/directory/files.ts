/** Finds and reads the files of a directory, and collects what is wrong with them. */
import { existsSync, readdirSync, readFileSync, statSync, type Dirent } from 'node:fs';
import { join } from 'node:path';
import { commentedText } from '@tribune/formats/file-text';
import { messageOf } from '@tribune/platform/coded-error';
import { fileErrorText } from '@tribune/platform/file-error';
import { CommandError } from '../../errors/command-error';
import { oneLine } from '../../output/printable';
import { IGNORE_FILE, IgnoredFiles } from './ignored-files';

/** This exit code tells a mistake in the directory from a failed request. */
export const INVALID = 3;

/** No request can hold a larger file. */
const FILE_BYTES_MAX = 4 << 20;

export interface FileProblem {
  /** Empty for a problem of the whole directory. */
  readonly file: string;
  readonly message: string;
}

export class InvalidDirectory extends CommandError {
  constructor(
    root: string,
    readonly problems: readonly FileProblem[],
  ) {
    const lines = problems.map(({ file, message }) =>
      oneLine(`${join(root, file)}: ${message.replace(/\s*\n\s*/g, ' ').trim()}`),
    );
    const count = problems.length === 1 ? '1 problem' : `${problems.length} problems`;
    super([...lines, `The directory is not valid: ${count}.`].join('\n'), false, INVALID);
  }
}

export class Files {
  readonly problems: FileProblem[] = [];
  /** The files that were skipped because they look like backups. */
  readonly backups: string[] = [];
  private readonly ignored: IgnoredFiles;

  /** @param kept files that are read although they look like backups */
  constructor(
    readonly root: string,
    private readonly kept: ReadonlySet<string> = new Set(),
  ) {
    const hasRules = existsSync(join(root, IGNORE_FILE));
    this.ignored = new IgnoredFiles(hasRules ? this.read(IGNORE_FILE, commentedText) : '');
  }

  /** Leaves out the entries that are ignored. */
  entriesOf(path: string): readonly Dirent[] {
    return this.allEntriesOf(path).filter((entry) => {
      const own = `${path && `${path}/`}${entry.name}${entry.isDirectory() ? '/' : ''}`;
      if (!this.ignored.has(own) || this.kept.has(own)) return true;
      if (this.ignored.isBackup(own)) this.backups.push(own);
      return false;
    });
  }

  allEntriesOf(path: string): readonly Dirent[] {
    try {
      return readdirSync(join(this.root, path), { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1));
    } catch (error) {
      throw new CommandError(fileErrorText('open', join(this.root, path), error));
    }
  }

  /** Returns the paths of all files at or below an entry. A link could bring any file of the machine into the plan. */
  below(entry: Dirent, path = entry.name): readonly string[] {
    if (entry.isDirectory()) return this.entriesOf(path).flatMap((one) => this.below(one, `${path}/${one.name}`));
    if (!entry.isFile()) this.refuse(path, 'it is a symbolic link or another special file');
    return entry.isFile() ? [path] : [];
  }

  /** Returns undefined if the file cannot be read, or if `parse` throws. */
  read<T>(file: string, parse: (bytes: Buffer) => T): T | undefined {
    const path = join(this.root, file);
    try {
      if (statSync(path).size > FILE_BYTES_MAX) throw new Error(`the file is larger than ${FILE_BYTES_MAX >> 20} MiB`);
      return parse(readFileSync(path));
    } catch (error) {
      const isOfSystem = (error as NodeJS.ErrnoException).syscall !== undefined;
      return void this.refuse(file, isOfSystem ? fileErrorText('open', file, error) : messageOf(error));
    }
  }

  refuse(file: string, message: string): void {
    this.problems.push({ file, message });
  }
}
