import { Diff } from '../../parts/diff/diff';
import type { Stored } from './draft';
import styles from './kv.module.css';
import { bytesOf, formatOf, shownAs, textOf, type Format } from './value';

/** Undefined: there is no key. */
export type Content = Pick<Stored, 'value' | 'flags'> | undefined;

interface ValueDiffProps {
  readonly name: string;
  readonly before: Content;
  readonly after: Content;
  /** For screen readers. */
  readonly label: string;
  /** @default that of the later value */
  readonly format?: Format;
}

/** All that differs between two versions of a key. */
export function ValueDiff({ name, before, after, label, format: chosen }: ValueDiffProps) {
  const both = [bytesOf(before?.value), bytesOf(after?.value)] as const;
  const isText = both.every((bytes) => textOf(bytes) !== undefined);
  const format = isText ? (chosen ?? formatOf(name, both[after ? 1 : 0])) : 'binary';
  const [old, now] = [shownAs(both[0], format), shownAs(both[1], format)];
  const notes = notesOn(before, after);
  return (
    <>
      {notes && <p class={styles.reach}>{notes}</p>}
      {old !== now && <Diff label={label} before={old} after={now} language={format === 'binary' ? 'text' : format} />}
    </>
  );
}

/** What a comparison of lines does not show. */
function notesOn(before: Content, after: Content): string {
  if (!after) return before ? 'The key is deleted.' : 'There is no such key in either version.';
  if (!before) return `The key is created${after.flags === '0' ? '' : ` with the flags ${after.flags}`}.`;
  const flags = before.flags === after.flags ? '' : `The flags change from ${before.flags} to ${after.flags}. `;
  return `${flags}${before.value === after.value ? 'The value is the same.' : ''}`;
}
