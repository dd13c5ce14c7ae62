import { useLayoutEffect, useRef } from 'preact/hooks';
import { Button } from '../parts/button';
import styles from './help.module.css';
import { hasLetters, isHelpOpen, pageShortcuts, switchLetters } from './keyboard';
import { places } from './places';

const GENERAL: readonly (readonly [keys: string, title: string])[] = [
  ['Ctrl K', 'Search'],
  ['/', 'Filter this list'],
  ['J K', 'Next or previous row'],
  ['Enter', 'Open'],
  ['T', 'Switch theme'],
  ['?', 'This list'],
];

export const Help = () => (isHelpOpen.value ? <Open /> : null);

function Open() {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current!.showModal(), []);
  const own = pageShortcuts.value.map(
    ({ keys, title }) => [keys.replace('ctrl+', 'Ctrl ').toUpperCase().replace('CTRL', 'Ctrl'), title] as const,
  );
  const going = places.map(({ key, title }) => [`G ${key.toUpperCase()}`, title] as const);
  return (
    <dialog ref={dialog} class={styles.help} aria-label="Keyboard" onClose={() => (isHelpOpen.value = false)}>
      <h2>Keyboard</h2>
      <dl>
        {[...GENERAL, ...own, ...going].map(([keys, title]) => (
          <div key={keys + title}>
            <dt>{title}</dt>
            <dd>
              {keys.split(' ').map((key) => (
                <kbd key={key}>{key}</kbd>
              ))}
            </dd>
          </div>
        ))}
      </dl>
      <footer>
        <label>
          <input type="checkbox" checked={hasLetters.value} onChange={switchLetters} /> Single-letter shortcuts
        </label>
        <Button autofocus onClick={() => dialog.current!.close()}>
          Close
        </Button>
      </footer>
    </dialog>
  );
}
