import { createReadStream, createWriteStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { Transform, type Readable, type Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { unexpectedStatus } from '@tribune/agent-client/failure';
import type { HttpClient } from '@tribune/agent-client/http-client';
import type { ArchiveMeta } from '@tribune/consul-data';
import { addressOf } from '@tribune/http-api/address';
import { CommandError, withContext } from '@tribune/platform/command-error';
import { fileErrorText } from '@tribune/platform/file-error';
import { writeEncrypted } from './encryption/encrypted-snapshot';

type Advance = (bytes: number) => void;
type Step = { readonly title: string; readonly unit: 'bytes'; readonly total?: number };

/** Each read is a job for another thread, so Node's small pieces would cost more than their checksums. */
export const LARGE_READS = { highWaterMark: 512 * 1024 };

export interface SnapshotSummary {
  readonly ID: string;
  readonly Size: number;
  readonly Index: number;
  readonly Term: number;
  readonly Version: number;
  /** A server's own file does not name the servers. */
  readonly Configuration?: ArchiveMeta['Configuration'];
}

interface Download {
  /** The snapshot counts as saved only after `PUT /v1/snapshot/stored`. */
  readonly pending?: boolean;
  readonly signal?: AbortSignal;
  readonly advance?: Advance;
}

interface Saving extends Omit<Download, 'advance'> {
  readonly recipients: readonly string[];
  /** Shows the progress. */
  readonly withProgress?: <T>(what: Step, work: (advance: Advance) => Promise<T>) => Promise<T>;
}

const SAVING = { title: 'Saving', unit: 'bytes' } as const;

/** Saves a snapshot, encrypted if there are recipients, and verifies its checksums. */
export async function saveVerified(
  client: HttpClient,
  path: string,
  { recipients, withProgress = (_, work) => work(() => undefined), ...how }: Saving,
): Promise<SnapshotSummary> {
  const context = 'Error verifying snapshot';
  if (recipients.length === 0) {
    const { isConsulArchive, readArchive, readConsulArchive } =
      require('@tribune/consul-data') as typeof import('@tribune/consul-data');
    await withProgress(SAVING, (advance) => download(client, path, { ...how, advance }));
    const { size: total } = await stat(path);
    const read = (await isConsulArchive(createReadStream(path))) ? readConsulArchive : readArchive;
    return withProgress({ title: 'Verifying', unit: 'bytes', total }, (advance) =>
      withContext(context, () => read(counted(createReadStream(path, LARGE_READS), advance), () => undefined)),
    );
  }
  return withProgress(SAVING, async (advance) => {
    const archive = await requested(client, { ...how, advance });
    return withContext(context, () =>
      writeEncrypted(archive, recipients, () => createFile(path))
        .catch((error: NodeJS.ErrnoException) => Promise.reject(error.syscall ? writeError(path, error) : error))
        .finally(() => archive.destroy()),
    );
  });
}

export async function download(client: HttpClient, path: string, how: Download = {}): Promise<void> {
  const archive = await requested(client, how);
  await pipeline(archive, createFile(path)).catch((error: Error) => Promise.reject(writeError(path, error)));
}

async function requested(
  client: HttpClient,
  { pending, signal, advance = () => undefined }: Download,
): Promise<Readable> {
  const answer = await withContext('Error saving snapshot', async () => {
    const message = await client.stream({ ...addressOf('GET /v1/snapshot', pending ? { pending } : {}), signal });
    if (message.statusCode === 200) return message;
    throw unexpectedStatus(message.statusCode ?? 0, await textOf(message));
  });
  return counted(answer, advance);
}

/** Passes bytes on and counts them. A failure of the source destroys the returned stream with the same error. */
export function counted(source: AsyncIterable<Uint8Array>, advance: Advance): Readable {
  const stream = new Transform({
    transform(chunk: Buffer, _encoding, done) {
      advance(chunk.length);
      done(null, chunk);
    },
  });
  pipeline(source, stream).catch(() => undefined);
  return stream;
}

const createFile = (path: string): Writable => createWriteStream(path, { flags: 'wx', mode: 0o600 });

const writeError = (path: string, error: NodeJS.ErrnoException): CommandError =>
  new CommandError(`Error writing unverified snapshot file: ${fileErrorText(error.syscall ?? 'write', path, error)}`);

async function textOf(message: IncomingMessage): Promise<string> {
  let text = '';
  for await (const piece of message.setEncoding('utf8')) text += piece as string;
  return text;
}
