import { FilterField } from '../../parts/filter-bar';
import { useState } from 'preact/hooks';
import { useAnswer } from '../../live/answers';
import { Icon } from '../../parts/icon';
import { counted } from '../../parts/number';
import { createHref, folderHref, folderOf, keyHref, lastName, type KvPlace } from './kv-place';
import { Found } from './found';
import { nameProblem } from './key-name';
import styles from './tree.module.css';
import { useLocked } from './use-locked';

/** A longer folder is for the search. */
const SHOWN = 200;

/** Folders before keys. */
export const namesIn = (folder: string, keys: readonly string[]): readonly string[] => [
  ...keys.filter((key) => key !== folder && key.endsWith('/')),
  ...keys.filter((key) => key !== folder && !key.endsWith('/')),
];

/** The way to where the user is, with everything beside it. */
export function Tree({ place }: { readonly place: KvPlace }) {
  const [text, setText] = useState('');
  return (
    <nav class={styles.tree} aria-label="Keys">
      <FilterField label="Search keys and values" placeholder="Keys and values" value={text} onInput={setText} />
      {text.trim() === '' ? <Branch folder="" depth={0} current={place.name} /> : <Found text={text.trim()} />}
      <a class={styles.create} href={createHref(place.kind === 'key' ? folderOf(place.name) : place.name)}>
        <Icon name="plus" />
        New key
      </a>
    </nav>
  );
}

interface BranchProps {
  readonly folder: string;
  readonly depth: number;
  readonly current: string;
}

function Branch({ folder, depth, current }: BranchProps) {
  const { data = [] } = useAnswer('GET /v1/kv/{key}', { key: folder, keys: true, separator: '/' }).value;
  const locked = useLocked(folder);
  const names = namesIn(folder, data);
  const shown = names.filter((name, at) => at < SHOWN || current.startsWith(name));
  return (
    <ul>
      {shown.map((name) => (
        <Leaf key={name} name={name} depth={depth} current={current} isLocked={locked.has(name)} />
      ))}
      {names.length > shown.length && (
        <li class={styles.more}>and {counted(names.length - shown.length, 'more', 'more')}</li>
      )}
    </ul>
  );
}

interface LeafProps {
  readonly name: string;
  readonly depth: number;
  readonly current: string;
  readonly isLocked: boolean;
}

function Leaf({ name, depth, current, isLocked }: LeafProps) {
  const isFolder = name.endsWith('/');
  const isOpen = isFolder && current.startsWith(name) && !nameProblem(name);
  return (
    <li>
      <a
        href={isFolder ? folderHref(name) : keyHref(name)}
        style={{ paddingLeft: `${8 + depth * 16}px` }}
        title={name}
        aria-current={name === current ? 'page' : undefined}
      >
        {isFolder ? <Icon name={isOpen ? 'down' : 'right'} /> : <i />}
        <span class="cut">{lastName(name).replace(/\/$/, '') || '/'}</span>
        {isLocked && <small>locked</small>}
      </a>
      {isOpen && <Branch folder={name} depth={depth + 1} current={current} />}
    </li>
  );
}
