import type { CountedWatcher, WatcherReport } from '../../../../core/watch/key-watchers';

/** An answer to a query of gossip has at most 1024 bytes, with the names of the members. */
const TEXT_BYTES_MAX = 800;

type Row = readonly [address: string, watches: string, count: number, accessor?: string];

/** What a client agent tells of its clients: all are counted, and as many are named as fit. */
export function watcherText({ total, rows }: WatcherReport): string {
  const named: Row[] = [];
  for (const { address, watches, count, accessor } of rows) {
    named.push(accessor === undefined ? [address, watches, count] : [address, watches, count, accessor]);
    if (Buffer.byteLength(JSON.stringify([total, named])) <= TEXT_BYTES_MAX) continue;
    named.pop();
    break;
  }
  return JSON.stringify([total, named]);
}

/** Undefined for what is no answer of a client agent. */
export function watchersIn(text: string, node: string): WatcherReport | undefined {
  try {
    const [total, named] = JSON.parse(text) as [number, readonly Row[]];
    if (!Number.isSafeInteger(total)) return undefined;
    const rows = named.map(([address, watches, count, accessor]): CountedWatcher => ({
      ...{ node, address, watches, count },
      description: '',
      accessor: typeof accessor === 'string' ? accessor : undefined,
    }));
    return { total, rows };
  } catch {
    return undefined;
  }
}
