import { counted } from '../../parts/number';
import { keyHref } from './kv-place';
import styles from './key-changes.module.css';

export interface PlannedChange {
  readonly Key: string;
  readonly Action: 'create' | 'update' | 'delete';
}

const WORDS = { create: 'create', update: 'change', delete: 'delete' } as const;
const SIGNS = { create: '+', update: '~', delete: '-' } as const;
const SHOWN = 500;

/** What would happen to which key. */
export const KeyChanges = ({ changes }: { readonly changes: readonly PlannedChange[] }) =>
  changes.length === 0 ? (
    <p>Nothing would change: all keys already have these values.</p>
  ) : (
    <ul class={styles.changes} aria-label="What will happen">
      {changes.slice(0, SHOWN).map(({ Key, Action }) => (
        <li key={Key} class={styles[Action]}>
          <i aria-hidden="true">{SIGNS[Action]}</i>
          <span>{WORDS[Action]}</span>
          <a class="cut" href={keyHref(Key)} title={Key}>
            {Key}
          </a>
        </li>
      ))}
      {changes.length > SHOWN && <li>and {counted(changes.length - SHOWN, 'more key')}</li>}
    </ul>
  );
