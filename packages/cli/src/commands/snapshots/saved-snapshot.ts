import { createReadStream, createWriteStream } from 'node:fs';
import { mkdtemp, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, posix } from 'node:path';
import type { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { withTemporaryPath } from '@tribune/platform/temporary-path';
import { bucketStoreAt } from '@tribune/snapshots/stores/bucket-store';
import { s3Environment, S3Store, type S3Settings } from '@tribune/snapshots/stores/s3-store';
import { originsIn, type StoreOrigins } from '@tribune/snapshots/stores/snapshot-clusters';
import { FolderStore, savedAtMs, type SnapshotStore } from '@tribune/snapshots/stores/snapshot-store';
import { CommandError, withContext } from '../../errors/command-error';
import { ageText, contentsOf, type SnapshotContents } from './snapshot-contents';

type Environment = Readonly<Record<string, string | undefined>>;

/** Works with a snapshot as a local file. `name` is undefined if the source was the file itself. */
type Use<T> = (path: string, name: string | undefined) => Promise<T>;

const BUCKET = /^(s3|gs|azure):\/\//;

export interface SnapshotSource {
  /** A file, a pipe, a directory, or a bucket (`s3://`, `gs://`, `azure://`) with or without the name of a snapshot. */
  readonly place: string;
  /** The private keys that may open it. */
  readonly identities: readonly string[];
  readonly env: Environment;
  /** Is told which snapshot of a store was chosen, and why. */
  readonly tell: (line: string) => void;
}

export async function withSavedSnapshot<T>(source: SnapshotSource, use: Use<T>): Promise<T> {
  const { place, env } = source;
  if (BUCKET.test(place) && place.endsWith('.snap')) {
    const name = decodeURIComponent(posix.basename(place));
    return withStored(await bucketAt(posix.dirname(place), env), name, (path) => use(path, name));
  }
  const store = await storeAt(place, env);
  if (store) return withChosen(store, source, use);
  const isPipe = await stat(place).then(
    (found) => !found.isFile(),
    () => false,
  );
  return isPipe
    ? withCopy(
        async () => createReadStream(place),
        (path) => use(path, undefined),
      )
    : use(place, undefined);
}

/** Undefined if the place is neither a directory nor a bucket. */
export async function storeAt(place: string, env: Environment): Promise<SnapshotStore | undefined> {
  if (BUCKET.test(place)) return bucketAt(place, env);
  return (await stat(place).catch(() => undefined))?.isDirectory() ? new FolderStore(place) : undefined;
}

export const originsAt = (store: SnapshotStore): Promise<StoreOrigins> =>
  withContext('Error listing the snapshots', async () => originsIn(store, await store.names()));

export const withStored = <T>(store: SnapshotStore, name: string, use: (path: string) => Promise<T>): Promise<T> =>
  store instanceof FolderStore ? use(join(store.folder, name)) : withCopy(() => store.read(name), use);

/** A snapshot is read several times, which a pipe or a download does not allow. */
async function withCopy<T>(open: () => Promise<Readable>, use: (path: string) => Promise<T>): Promise<T> {
  const folder = await mkdtemp(join(tmpdir(), 'snapshot-'));
  return withTemporaryPath(folder, async () => {
    const path = join(folder, 'copy.snap');
    await withContext('Error reading snapshot', async () =>
      pipeline(await open(), createWriteStream(path, { mode: 0o600 })),
    );
    return use(path);
  });
}

interface Candidate extends SnapshotContents {
  readonly name: string;
  readonly cluster: string;
}

/**
 * A cluster that is being rebuilt saves snapshots of its empty state, which are then the newest. So where a store has those of several
 * clusters, one without keys is passed over, and one with less than half of an earlier cluster's data is not chosen at all.
 */
async function withChosen<T>(
  store: SnapshotStore,
  { place, identities, tell }: SnapshotSource,
  use: Use<T>,
): Promise<T> {
  const candidates: Candidate[] = [];
  const { clusters, unknown } = await originsAt(store);
  const newestKnown = clusters.at(-1)?.snapshots.at(-1) ?? '';
  // An unreadable newest file must fail with its cause, instead of being passed over for older data.
  const unread = (unknown.at(-1) ?? '') > newestKnown ? [{ name: 'unknown', snapshots: unknown }] : [];
  for (const { name: cluster, snapshots } of [...unread, ...clusters.toReversed()]) {
    const name = snapshots.at(-1)!;
    const contents = await withStored(store, name, (path) =>
      contentsOf(`Error reading snapshot ${name}`, { path, identities }),
    );
    candidates.push({ ...contents, name, cluster });
  }
  const chosen = candidates.find(({ keys }) => keys > 0) ?? candidates[0];
  if (!chosen) throw new CommandError(`There is no snapshot in ${place}`);
  const isDoubtful = candidates.some(({ keys, entries }) => chosen.keys < keys / 2 || chosen.entries < entries / 2);
  if (isDoubtful) {
    const lines = candidates.map((one) => `  ${place.replace(/\/+$/, '')}/${described(one)}`);
    const problem = `${place} has snapshots of several clusters, and the newer ones have much less data. Name the file that you mean:`;
    throw new CommandError([problem, ...lines].join('\n'));
  }
  tell(`Chose ${described(chosen)}`);
  for (const other of candidates) if (other !== chosen) tell(`Passed over ${described(other)}`);
  return withStored(store, chosen.name, (path) => use(path, chosen.name));
}

const described = ({ name, cluster, keys, entries }: Candidate): string =>
  `${name} (age: ${ageText(savedAtMs(name))}, cluster: ${cluster}, keys: ${keys}, entries: ${entries})`;

const bucketAt = (place: string, env: Environment): Promise<SnapshotStore> =>
  withContext(`Error opening ${place}`, async () => bucketStoreAt(place, tmpdir(), env) ?? s3StoreAt(place, env));

function s3StoreAt(place: string, env: Environment): S3Store {
  const { hostname: bucket, pathname } = new URL(place);
  return new S3Store(bucketSettings(bucket, decodeURIComponent(pathname), env), tmpdir(), env);
}

function bucketSettings(bucket: string, prefix: string, env: Environment): S3Settings {
  const given = s3Environment(env, 'snapshot-restore');
  return {
    ...{ ...given, bucket, prefix, isPathStyle: given.endpoint !== '' },
    ...{ staticName: '', encryption: '', kmsKey: '' },
    credentials: { accessKeyId: '', secretAccessKey: '', sessionToken: '' },
  };
}
