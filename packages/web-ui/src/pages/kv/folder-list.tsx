import type { EventRow } from '../../parts/event-line';
import { Icon } from '../../parts/icon';
import { Cell, List } from '../../parts/list';
import { Tag } from '../../parts/tag';
import { Since } from '../../parts/time';
import { authorOf } from '../../parts/history/version';
import { keyOf } from './folder-change';
import { folderHref, keyHref, lastName } from './kv-place';
import { useLocked } from './use-locked';

const HEADINGS = ['Name', 'Latest change', 'Changed'];
const COLUMNS = 'minmax(160px, 1fr) minmax(0, 1fr) 64px';

interface FolderListProps {
  /** '' for the top. */
  readonly folder: string;
  readonly names: readonly string[];
  /** The newest first. */
  readonly changes: readonly EventRow[];
}

/** Keys and folders, with the latest change of each as far as it is known. */
export function FolderList({ folder, names, changes }: FolderListProps) {
  const locked = useLocked(folder);
  const changeOf = (name: string): EventRow | undefined =>
    changes.find(({ Subject }) => (name.endsWith('/') ? Subject.startsWith(`key/${name}`) : Subject === `key/${name}`));
  return (
    <List
      label="Keys"
      headings={HEADINGS}
      columns={COLUMNS}
      items={names}
      keyOf={(name) => name}
      sortValues={{
        Name: lastName,
        Changed: (name) => -Date.parse(changeOf(name)?.Time ?? '') || undefined,
      }}
    >
      {(name) => {
        const isFolder = name.endsWith('/');
        const change = changeOf(name);
        return (
          <>
            <Cell at="lead" to={isFolder ? folderHref(name) : keyHref(name)}>
              <Icon name={isFolder ? 'folder' : 'file'} />
              <span class="cut" title={name}>
                {lastName(name)}
              </span>
              {locked.has(name) && <Tag>locked</Tag>}
            </Cell>
            <Cell at="detail">
              {change && (
                <span class="cut quiet" title={change.Message}>
                  {isFolder && `${keyOf(change).slice(name.length)} `}
                  {change.Action} by {authorOf(change)}
                  {change.Message && ` · ${change.Message}`}
                </span>
              )}
            </Cell>
            <Cell at="value">{change && <Since at={change.Time} />}</Cell>
          </>
        );
      }}
    </List>
  );
}
