import { count } from '../../parts/number';
import { explain } from '../../shell/question';
import { href } from '../../shell/router';
import { hasWords } from '../../shell/search-names';

interface LockedKeysProps {
  readonly session: string;
  readonly keys: readonly string[];
  /** Of the filter: a key that has one is shown. */
  readonly words: readonly string[];
}

/** A row has room for one key. The others are behind a button. */
export function LockedKeys({ session, keys, words }: LockedKeysProps) {
  const shown = keys.find((key) => words.some((word) => hasWords(key, [word]))) ?? keys[0]!;
  const showAll = (): void =>
    explain({
      title: `Keys locked by ${session}`,
      children: (
        <ul>
          {keys.map((key) => (
            <li key={key} class="cut">
              <KeyLink name={key} />
            </li>
          ))}
        </ul>
      ),
    });
  return (
    <>
      <KeyLink name={shown} />
      {keys.length > 1 && (
        <button type="button" class="quiet" onClick={showAll}>
          <u>and {count(keys.length - 1)} more</u>
        </button>
      )}
    </>
  );
}

const KeyLink = ({ name }: { readonly name: string }) => (
  <a class="cut" href={href('kv', ...name.split('/'), 'edit')} title={name}>
    <code>{name}</code>
  </a>
);
