import { createReadStream } from 'node:fs';
import { messageOf } from '@tribune/platform/coded-error';
import { readLabel, type SnapshotLabel } from '../encryption/encrypted-snapshot';
import { continues, labelOf, originsIn } from './snapshot-clusters';
import { savedAtMs, type SnapshotStore } from './snapshot-store';

/** Deletes the oldest snapshots of this cluster. All others stay: after a total loss, they are all that is left of theirs. */
export class SnapshotRetention {
  /** The labels of the files that this process has saved, for a store that it may not read. */
  private readonly known = new Map<string, SnapshotLabel>();

  constructor(
    private readonly store: SnapshotStore,
    private readonly retain: number,
    private readonly log: (line: string) => void,
  ) {}

  /** Returns the newest snapshot since this time that comes from the same cluster as the label. */
  async predecessorOf(label: SnapshotLabel, sinceMs: number): Promise<string | undefined> {
    for (const name of (await this.store.names()).filter((one) => savedAtMs(one) > sinceMs).toReversed()) {
      const earlier = await labelOf(this.store, name);
      if (earlier && continues(earlier, label)) return name;
    }
    return undefined;
  }

  /** Remembers the origin of a file that is about to be stored under this name. */
  note(label: SnapshotLabel, name: string): void {
    if (this.retain > 0) this.known.set(name, label);
  }

  async applyAfter(saved: string): Promise<void> {
    const warn = (what: string) => (error: unknown) => this.log(`[WARN] ${what}: ${messageOf(error)}`);
    const old = await this.expired(saved).catch(warn('old snapshots are still there'));
    for (const name of old ?? []) await this.store.remove(name).catch(warn(`${name} is still there`));
  }

  private async expired(saved: string): Promise<readonly string[]> {
    const { store, retain, known } = this;
    const names = retain === 0 ? [] : await store.names();
    for (const name of new Set(known.keys()).difference(new Set(names))) known.delete(name);
    if (names.length <= retain) return [];
    const { clusters, unknown } = await originsIn(store, names, { known, retain });
    if (unknown.length > 0)
      this.log(`[WARN] Snapshots that cannot be read are never deleted: ${unknown.length}, such as ${unknown[0]}`);
    return clusters.find(({ snapshots }) => snapshots.includes(saved))?.snapshots.slice(0, -retain) ?? [];
  }
}

export function labelOfFile(path: string): Promise<SnapshotLabel | undefined> {
  const content = createReadStream(path);
  return readLabel(content).finally(() => content.destroy());
}
