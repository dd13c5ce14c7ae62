import type { Delta } from './delta';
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
      return touch(entryWatch(delta.row.kind, delta.row.name));
    default:
      return;
  }
}
