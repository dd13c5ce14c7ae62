import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Icon } from '../parts/icon';
import { copyText } from '../parts/copy';
import { count } from '../parts/number';
import { go } from './router';
import { useFindings } from './search-found';
import type { Group } from './search-group';
import { Hit, type SearchHit } from './search-hit';
import { isSearchOpen } from './search-state';
import styles from './search.module.css';

export const SearchDialog = () => (isSearchOpen.value ? <Open /> : null);

/** Of each group, until the user wants to see all of it. */
const SHOWN = 5;

function shortened({ title, hits }: Group, showAll: () => void): Group {
  if (hits.length <= SHOWN + 1) return { title, hits };
  const more: SearchHit = {
    ...{ sign: <Icon name="down" />, isMore: true, run: showAll },
    title: `Show ${count(hits.length - SHOWN)} more`,
  };
  return { title, hits: [...hits.slice(0, SHOWN), more] };
}

function Open() {
  const dialog = useRef<HTMLDialogElement>(null);
  const [text, setText] = useState('');
  const [chosen, setChosen] = useState(0);
  /** Enter was pressed before the server had answered, which may know an exact match. */
  const [isEntered, setEntered] = useState(false);
  useLayoutEffect(() => dialog.current!.showModal(), []);
  /** Titles of the groups that are shown as a whole. */
  const [whole, setWhole] = useState<readonly string[]>([]);
  const { groups: found, isSettled, gap } = useFindings(text.trim());
  const groups = found.map((group) =>
    whole.includes(group.title) ? group : shortened(group, () => setWhole([...whole, group.title])),
  );
  const hits = groups.flatMap(({ hits: own }) => own);
  const at = Math.min(chosen, hits.length - 1);
  const close = (): void => dialog.current!.close();
  // The event `close` can arrive after the next key, which may already have opened another search.
  const cancelled = (): void => {
    close();
    isSearchOpen.value = false;
  };
  const open = (hit: SearchHit | undefined): void => {
    setEntered(false);
    if (!hit || hit.isMore) return hit?.run?.();
    close();
    if (!hit.to) return hit.run?.();
    go(hit.to);
    // With the keyboard, somebody goes on in the page.
    document.getElementById('main')!.focus({ preventScroll: true });
  };
  useLayoutEffect(() => void (isEntered && isSettled && open(hits[at])), [isEntered, isSettled]);
  const pressed = (event: KeyboardEvent): void => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step === undefined && event.key !== 'Enter') return setEntered(false);
    event.preventDefault();
    if (step !== undefined) return setChosen((at + step + hits.length) % Math.max(1, hits.length));
    const hit = hits[at];
    if (event.ctrlKey && hit?.to) return void copyText(new URL(hit.to, location.href).href);
    if (isSettled || isEntered || at > 0 || hit?.isExact) open(hit);
    else setEntered(true);
  };
  return (
    <dialog
      ref={dialog}
      class={styles.search}
      aria-label="Search"
      onCancel={cancelled}
      onClose={() => dialog.current && (isSearchOpen.value = false)}
      onClick={({ target }) => target === dialog.current && close()}
    >
      <label class={styles.field}>
        <Icon name="search" />
        <input
          autofocus
          role="combobox"
          aria-expanded="true"
          aria-controls="found"
          aria-activedescendant={hits[at] && `hit-${at}`}
          aria-label="Search"
          placeholder="Names, addresses, keys, values, errors, tokens"
          autocomplete="off"
          spellcheck={false}
          value={text}
          onInput={({ currentTarget }) => (setText(currentTarget.value), setChosen(0), setWhole([]))}
          onKeyDown={pressed}
        />
        <kbd>Esc</kbd>
      </label>
      <div role="listbox" id="found" aria-label="Results">
        {groups.map(({ title, hits: own }) => (
          <div role="group" key={title} aria-label={title}>
            <h3 aria-hidden="true">{title}</h3>
            {own.map((hit) => (
              <Hit
                key={hits.indexOf(hit)}
                hit={hit}
                id={`hit-${hits.indexOf(hit)}`}
                isChosen={hits[at] === hit}
                text={text.trim()}
                onOpen={hit.isMore ? () => undefined : close}
              />
            ))}
          </div>
        ))}
      </div>
      <p role="status">
        {gap || (!isSettled ? 'Searching …' : hits.length === 0 && 'No name, value or check output matches.')}
      </p>
      <footer>
        <span>
          <kbd>↑</kbd> <kbd>↓</kbd> select
        </span>
        <span>
          <kbd>Enter</kbd> open
        </span>
        <span>
          <kbd>Ctrl Enter</kbd> copy link
        </span>
      </footer>
    </dialog>
  );
}
