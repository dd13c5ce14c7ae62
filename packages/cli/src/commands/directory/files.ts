/** Finds and reads the files of a directory, and collects what is wrong with them. */
import { readdirSync, readFileSync, statSync, type Dirent } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '@tribune/platform/coded-error';
import { fileErrorText } from '@tribune/platform/file-error';
import { CommandError } from '../../errors/command-error';
import { oneLine } from '../../output/printable';

/** This exit code tells a mistake in the directory from a failed request. */
export const INVALID = 3;

/** No request can hold a larger file. */
const FILE_BYTES_MAX = 4 << 20;

export interface FileProblem {
  /** Empty for a problem of the whole directory. */
  readonly file: string;
  readonly message: string;
}

export function invalid(root: string, problems: readonly FileProblem[]): CommandError {
  const lines = problems.map(({ file, message }) =>
    oneLine(`${join(root, file)}: ${message.replace(/\s*\n\s*/g, ' ').trim()}`),
  );
  const count = problems.length === 1 ? '1 problem' : `${problems.length} problems`;
  return new CommandError([...lines, `The directory is not valid: ${count}.`].join('\n'), false, INVALID);
}

export class Files {
  readonly problems: FileProblem[] = [];

  constructor(readonly root: string) {}

  /** Hidden files belong to git and to editors. */
  entriesOf(path: string): readonly Dirent[] {
    try {
      const entries = readdirSync(join(this.root, path), { withFileTypes: true });
      return entries.filter(({ name }) => !name.startsWith('.')).sort((a, b) => (a.name < b.name ? -1 : 1));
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
