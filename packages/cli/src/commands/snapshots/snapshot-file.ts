import { createReadStream } from 'node:fs';
import { access, open, readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type * as ConsulDataModule from '@tribune/consul-data';
import type * as LauncherModule from '@tribune/launcher';
import { fileErrorText } from '@tribune/platform/file-error';
import { LARGE_READS, type SnapshotSummary } from '@tribune/snapshots/download';
import { decrypted, isEncrypted } from '@tribune/snapshots/encryption/encrypted-snapshot';
import { CommandError, withContext } from '../../errors/command-error';

type Use = (chunk: Uint8Array) => void;

export interface SnapshotFile {
  readonly path: string;
  /** The private keys that may open it. Undefined for a command that takes none. */
  readonly identities?: readonly string[];
}

interface OpenSnapshot {
  readonly isEncrypted: boolean;
  /** Each call reads the plain text from its beginning. */
  readonly read: () => AsyncIterable<Uint8Array>;
}

export async function checkReadable(path: string): Promise<void> {
  await access(path).catch((error: unknown) => {
    throw new CommandError(`Error opening snapshot file: ${fileErrorText('open', path, error)}`);
  });
}

export async function openSnapshot({ path, identities }: SnapshotFile): Promise<OpenSnapshot> {
  await checkReadable(path);
  if (!identities || !isEncrypted(await firstBytes(path, 32)))
    return { isEncrypted: false, read: () => createReadStream(path, LARGE_READS) };
  async function* read(): AsyncGenerator<Uint8Array> {
    const file = createReadStream(path);
    try {
      yield* await decrypted(file, identities!);
    } finally {
      file.destroy();
    }
  }
  return { isEncrypted: true, read };
}

export interface ReadSnapshot {
  readonly meta: SnapshotSummary;
  /** The numbers of a Consul snapshot's objects that Tribune has no rows for, by name. */
  readonly unsupported: ReadonlyMap<string, number>;
}

/** Reads and verifies a saved snapshot, or a server's own file, of Tribune or of Consul. `use` gets the state as Tribune's rows. */
export async function readSnapshot(
  context: string,
  file: SnapshotFile,
  use: Use = () => undefined,
): Promise<ReadSnapshot> {
  const data = require('@tribune/consul-data') as typeof ConsulDataModule;
  const rows = new data.ConsulRows(use);
  return withContext(context, async () => {
    const meta = await readByKind(data, file, use, rows);
    await rows.flush();
    return { meta, unsupported: rows.unsupported };
  });
}

async function readByKind(
  data: typeof ConsulDataModule,
  file: SnapshotFile,
  use: Use,
  rows: ConsulDataModule.ConsulRows,
): Promise<SnapshotSummary> {
  const { path } = file;
  const { read } = await openSnapshot(file);
  const start = await firstBytes(path, Math.max(4, data.CONSUL_STATE_START.length));
  if (start.toString('latin1', 0, 4) === 'TRSN') {
    const { readServerSnapshot } = require('@tribune/launcher') as typeof LauncherModule;
    const { levelMarkOf } = require('@tribune/state-store') as typeof import('@tribune/state-store');
    let offset = 0;
    const { meta, bytes } = await readServerSnapshot(path, (chunk) => {
      const mark = levelMarkOf(chunk);
      if (mark) offset = mark.offset;
      else use(chunk);
    });
    return { ID: `${meta.term}-${meta.index}`, Size: bytes, Index: meta.index + offset, Term: meta.term, Version: 1 };
  }
  if (start.subarray(0, data.CONSUL_STATE_START.length).equals(data.CONSUL_STATE_START)) {
    const meta = JSON.parse(await readFile(join(dirname(path), 'meta.json'), 'utf8')) as SnapshotSummary;
    for await (const record of data.consulRecords(createReadStream(path))) await rows.add(record);
    return meta;
  }
  if (!(await data.isConsulArchive(read()))) return data.readArchive(read(), use);
  return data.readConsulArchive(read(), (record) => rows.add(record));
}

async function firstBytes(path: string, count: number): Promise<Buffer> {
  const file = await open(path);
  const { buffer, bytesRead } = await file.read(Buffer.alloc(count), 0, count, 0).finally(() => file.close());
  return buffer.subarray(0, bytesRead);
}

/** The line that tells what a listing of a Consul snapshot lacks; undefined if it lacks nothing. */
export function leftOutText({ unsupported }: ReadSnapshot): string | undefined {
  const { listOfCounts } = require('@tribune/consul-data') as typeof ConsulDataModule;
  return unsupported.size === 0
    ? undefined
    : `Not shown, because Tribune does not support them: ${listOfCounts(unsupported)}`;
}
