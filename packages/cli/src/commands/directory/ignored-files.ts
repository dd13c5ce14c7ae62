/** Decides which files of a directory declare nothing. */
import type { Ignore } from 'ignore';

export const IGNORE_FILE = '.tribuneignore';

/** Editors, merge tools and file managers leave such files behind. */
const BACKUPS = ['*~', '\\#*#', '*.bak', '*.orig', '*.rej', '*.swp', 'Thumbs.db', 'desktop.ini'];
/** Hidden files belong to git and to editors. */
const HIDDEN = '.*';

/** The rules of the ignore file follow the default ones, so it can bring a file back with `!`. */
export class IgnoredFiles {
  private readonly byAll: Ignore;
  private readonly besidesBackups: Ignore;

  /** @param text that of the ignore file, in the syntax of `.gitignore` */
  constructor(text = '') {
    const ignore = require('ignore') as typeof import('ignore');
    const rulesOf = (defaults: readonly string[]): Ignore =>
      ignore({ ignorecase: false, allowRelativePaths: true }).add(defaults).add(text);
    // A directory with the name of a backup is none.
    this.byAll = rulesOf([...BACKUPS, '!*/', HIDDEN]);
    this.besidesBackups = rulesOf([HIDDEN]);
  }

  /** The path of a directory ends with a slash. */
  has(path: string): boolean {
    return this.byAll.ignores(path);
  }

  /** Whether a file is ignored only because it looks like a backup. */
  isBackup(path: string): boolean {
    return this.has(path) && !this.besidesBackups.ignores(path);
  }
}
