import { CodedError } from '@tribune/platform';

export interface JournalOptions {
  readonly isEnabled: boolean;
  /** Older changes are removed. Milliseconds. */
  readonly retentionMs: number;
  /** The oldest changes are removed when all together are larger. Bytes of keys and rows, before compression. */
  readonly bytesMax: number;
  /** Of each key and entry, the newest changes that are kept. */
  readonly versionsMax: number;
  /** Keys that begin with one of these have no history, in any namespace. @default none */
  readonly excludedPrefixes?: readonly string[];
}

export const journalDefaults: JournalOptions = {
  isEnabled: true,
  retentionMs: 7 * 86_400_000,
  bytesMax: 1 << 30,
  versionsMax: 50,
};

class JournalOptionsError extends CodedError<{ code: 'JOURNAL_OPTIONS_INVALID'; problems: readonly string[] }> {}

export function assertJournalOptions(options: JournalOptions): void {
  const problems = (['retentionMs', 'bytesMax', 'versionsMax'] as const)
    .filter((field) => !Number.isSafeInteger(options[field]) || options[field] < 1)
    .map((field) => `${field} is ${options[field]}, must be a whole number above 0`);
  if (problems.length > 0)
    throw new JournalOptionsError({ code: 'JOURNAL_OPTIONS_INVALID', problems }, problems.join('; '));
}
