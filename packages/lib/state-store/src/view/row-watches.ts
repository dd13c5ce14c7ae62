import { localName } from '@tribune/tenancy';
import type { Delta, EntryRow } from './delta';
import type { WatchKey } from './view';

/** Keys for single rows begin with this. They cost nothing while nobody waits for one. */
export const ROW_WATCH = 'row/';

/** Changes with the registration of one instance, but not with its checks or its node. */
export const instanceWatch = (node: string, id: string): WatchKey =>
  `${ROW_WATCH}instance/${node.toLowerCase()}/${id.toLowerCase()}`;

/** Changes with the row of a node, but not with its services or checks. */
export const nodeRowWatch = (node: string): WatchKey => `${ROW_WATCH}node/${node.toLowerCase()}`;

/** Changes with the registration of any instance of a kind, such as `mesh-gateway`. */
export const serviceKindWatch = (kind: string): WatchKey => `${ROW_WATCH}kind/${kind}`;

export const settingWatch = (name: string): WatchKey => `${ROW_WATCH}setting/${name}`;

/** Changes with the entry of this name in any letter case. A service and its named ports (`api:admin`) share a key. */
export const entryWatch = (kind: string, name: string): WatchKey =>
  `${ROW_WATCH}entry/${kind}/${name.split(':', 1)[0]!.toLowerCase()}`;

/** Changes with each entry that has an intention from this service or wildcard, in any tenant. */
export const sourceWatch = (source: string): WatchKey => `${ROW_WATCH}source/${localName(source).toLowerCase()}`;

const knownSources = new WeakMap<EntryRow, readonly WatchKey[]>();

/** Returns the keys of all sources of a `service-intentions` entry. */
export function sourceWatchesOf(row: EntryRow): readonly WatchKey[] {
  if (!knownSources.has(row)) knownSources.set(row, [...new Set(sourcesIn(row.value).map(sourceWatch))]);
  return knownSources.get(row)!;
}

/** An entry that cannot be read counts as one for all sources, because applying a command must not fail. */
function sourcesIn(value: string): readonly string[] {
  try {
    const { Sources } = JSON.parse(value) as { readonly Sources: readonly { readonly Name: unknown }[] };
    return Sources.map(({ Name }) => (typeof Name === 'string' ? Name : '*'));
  } catch {
    return ['*'];
  }
}

/** Calls `touch` with each of the keys above that the delta changes. */
export function touchRow(delta: Delta, touch: (key: WatchKey) => void): void {
  switch (delta.table) {
    case 'nodes':
      return touch(nodeRowWatch(delta.row.node));
    case 'services':
      touch(instanceWatch(delta.row.node, delta.row.id));
      touch(serviceKindWatch(delta.row.kind));
      if (delta.op === 'put' && delta.before) touch(serviceKindWatch(delta.before.kind));
      return;
    case 'settings':
      return touch(settingWatch(delta.row.name));
    case 'entries':
      touch(entryWatch(delta.row.kind, delta.row.name));
      if (delta.row.kind !== 'service-intentions') return;
      for (const key of sourceWatchesOf(delta.row)) touch(key);
      if (delta.op === 'put' && delta.before) for (const key of sourceWatchesOf(delta.before)) touch(key);
      return;
    default:
      return;
  }
}
