import { mkdir, open, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { renameFile } from '@tribune/platform/system';

/** A place that keeps snapshots by name. */
export interface SnapshotStore {
  /** Where a new one is written first. It must be complete and verified before `keep`. */
  readonly folder: string;
  /** Moves or sends the file. */
  keep(path: string, name: string): Promise<void>;
  /** The names of all snapshots, the oldest first. */
  names(): Promise<readonly string[]>;
  read(name: string): Promise<Readable>;
  remove(name: string): Promise<void>;
}

/** Other programs' files, such as `consul-20261201.snap`, are neither counted nor deleted. */
const NAME = /^consul-\d{19}\.snap$/;

/** Named after the time in nanoseconds, as in Consul: names in order are snapshots in order. */
export const newSnapshotName = (): string =>
  `consul-${Date.now()}${String(process.hrtime.bigint() % 1_000_000n).padStart(6, '0')}.snap`;

export const snapshotNames = (names: readonly string[]): readonly string[] =>
  names.filter((name) => NAME.test(name)).sort();

export const savedAtMs = (name: string): number => Number(name.slice('consul-'.length, -'000000.snap'.length));

export class FolderStore implements SnapshotStore {
  constructor(readonly folder: string) {}

  async keep(path: string, name: string): Promise<void> {
    await renameFile(path, join(this.folder, name));
  }

  async names(): Promise<readonly string[]> {
    return snapshotNames(await readdir(this.folder));
  }

  async read(name: string): Promise<Readable> {
    return (await open(join(this.folder, name))).createReadStream();
  }

  async remove(name: string): Promise<void> {
    await rm(join(this.folder, name));
  }

  async open(): Promise<this> {
    await mkdir(this.folder, { recursive: true });
    return this;
  }
}
