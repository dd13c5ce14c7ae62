import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { allNamespaces, useAllServices } from '../live/all-services';
import { useAnswer } from '../live/answers';
import { Icon } from '../parts/icon';
import { copyText } from '../parts/copy';
import { go } from './router';
import { Hit, type SearchHit } from './search-hit';
import { askedWord, foundGroups, type Group } from './search-groups';
import { HITS_MAX } from './search-names';
import { useObjectGroups } from './search-objects';
import { isSearchOpen } from './search-state';
import styles from './search.module.css';

/** The server is asked when the user pauses. Milliseconds. */
const PAUSE_MS = 150;

export const SearchDialog = () => (isSearchOpen.value ? <Open /> : null);

/** Of each group, until the user wants to see all of it. */
const SHOWN = 5;
/** Of the server. */
const RESULTS = 100;
const NOT_OUTPUTS = 'keys,values,services,nodes,metadata';

function shortened({ title, hits }: Group, showAll: () => void): Group {
  if (hits.length <= SHOWN + 1) return { title, hits };
  const more: SearchHit = {
    ...{ sign: <Icon name="down" />, isMore: true, run: showAll },
    title: hits.length < HITS_MAX ? `${hits.length - SHOWN} more` : 'Show more',
  };
  return { title, hits: [...hits.slice(0, SHOWN), more] };
}

/** Names at once, from what this tab knows; then what the server finds in keys, values and metadata. */
function Open() {
  const dialog = useRef<HTMLDialogElement>(null);
  const [text, setText] = useState('');
  const [asked, setAsked] = useState('');
  const [chosen, setChosen] = useState(0);
  useLayoutEffect(() => dialog.current!.showModal(), []);
  useLayoutEffect(() => {
    const timer = setTimeout(() => setAsked(text.trim()), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [text]);
  /** Titles of the groups that are shown as a whole. */
  const [whole, setWhole] = useState<readonly string[]>([]);
  // Outputs have a request of their own: in a mass failure they would fill the page of results.
  const query = { q: askedWord(asked), in: NOT_OUTPUTS, limit: RESULTS, ...allNamespaces() };
  const answer = useAnswer('GET /v1/search', asked === '' ? undefined : query, { everyMs: 60_000 });
  const inOutputs = { q: asked, in: 'outputs', limit: RESULTS, ...allNamespaces() };
  const outputs = useAnswer('GET /v1/search', asked === '' ? undefined : inOutputs, { everyMs: 60_000 }).value;
  const results = [...(answer.value.data?.Results ?? []), ...(outputs.data?.Results ?? [])];
  const services = useAllServices();
  const isAnswered = answer.value.data && (outputs.data ?? outputs.problem) && services.isReady;
  const objects = useObjectGroups(asked);
  const isCurrent = asked === text.trim();
  const found = foundGroups(text.trim(), services.rows, isCurrent ? results : undefined, isCurrent ? objects : []);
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
  const pressed = (event: KeyboardEvent): void => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step === undefined && event.key !== 'Enter') return;
    event.preventDefault();
    if (step !== undefined) return setChosen((at + step + hits.length) % Math.max(1, hits.length));
    const hit = hits[at];
    if (!hit) return;
    if (event.ctrlKey && hit.to) return void copyText(new URL(hit.to, location.href).href);
    if (hit.isMore) return hit.run?.();
    close();
    if (!hit.to) return hit.run?.();
    go(hit.to);
    // With the keyboard, somebody goes on in the page.
    document.getElementById('main')!.focus({ preventScroll: true });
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
        {hits.length === 0 && (
          <p>{isCurrent && isAnswered ? 'No name, value or check output matches.' : 'Searching …'}</p>
        )}
      </div>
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
