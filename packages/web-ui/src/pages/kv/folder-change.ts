import type { EventRow } from '../../parts/event-line';
import { counted } from '../../parts/number';
import { folderOf } from './kv-place';

/** All that one request has changed: a recursive delete or a transaction changes many keys at one revision. */
export interface FolderChange {
  readonly revision: number;
  readonly events: readonly EventRow[];
  /** What all changed keys begin with: to undo the change needs the right to write there. */
  readonly prefix: string;
  /** There are more than these events. */
  readonly isPart: boolean;
}

export const keyOf = ({ Subject }: EventRow): string => Subject.slice('key/'.length);

/** @param hasMore there are older events, perhaps also of the last revision: then it may concern the whole folder */
export function changesOf(folder: string, events: readonly EventRow[], hasMore: boolean): readonly FolderChange[] {
  const changes = new Map<number, EventRow[]>();
  for (const event of events) {
    const known = changes.get(event.Revision);
    if (known) known.push(event);
    else changes.set(event.Revision, [event]);
  }
  const oldest = events.at(-1)?.Revision;
  return Array.from(changes, ([revision, own]) => ({
    revision,
    events: own,
    isPart: hasMore && revision === oldest,
    prefix: hasMore && revision === oldest ? folder : prefixOf(own.map(keyOf)),
  }));
}

function prefixOf(keys: readonly string[]): string {
  let prefix = keys[0]!;
  while (!keys.every((key) => key.startsWith(prefix))) prefix = folderOf(prefix);
  return prefix;
}

/** `200 keys`, `more than 200 keys` */
export const keysText = ({ events, isPart }: FolderChange): string =>
  `${isPart ? 'more than ' : ''}${counted(events.length, 'key')}`;

/** Locks are not restored, and proposals and canary values have not changed a key. */
export const canBeUndone = ({ events }: FolderChange): boolean =>
  events.some(({ Action, Step }) => !Step && Action !== 'locked' && Action !== 'unlocked');
