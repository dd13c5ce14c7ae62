import { count } from '../../parts/number';
import { explain } from '../../shell/question';
import { href } from '../../shell/router';
import { hasWords } from '../../shell/search-names';

/** Of a session. The others are behind a button. */
const SHOWN = 3;

interface LockedKeysProps {
  readonly session: string;
  readonly keys: readonly string[];
  /** Of the filter: the keys that have one come first. */
  readonly words: readonly string[];
}

export function LockedKeys({ session, keys, words }: LockedKeysProps) {
  const isMeant = (key: string): number => Number(words.some((word) => hasWords(key, [word])));
  const shown = keys.toSorted((a, b) => isMeant(b) - isMeant(a)).slice(0, SHOWN);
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
      {shown.map((key) => (
        <KeyLink key={key} name={key} />
      ))}
      {keys.length > SHOWN && (
        <button type="button" class="quiet" onClick={showAll}>
          <u>and {count(keys.length - SHOWN)} more</u>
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
