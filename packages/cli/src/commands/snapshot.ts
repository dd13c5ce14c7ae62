import { randomInt } from 'node:crypto';
import { createReadStream, createWriteStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { join, parse } from 'node:path';
import type { Readable, Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { unexpectedStatus } from '@tribune/agent-client/failure';
import type { HttpClient } from '@tribune/agent-client/http-client';
import type { ArchiveMeta } from '@tribune/consul-data';
import { addressOf } from '@tribune/http-api/address';
import { fileErrorText } from '@tribune/platform/file-error';
import { renameFile } from '@tribune/platform/system';
import { CommandError, withContext } from '../errors/command-error';
import { text } from '../flags/flag';
import { command } from './command';
import { counting, withProgress, type Advance } from '../terminal/progress';
import { withTemporaryPath } from '../terminal/temporary-path';
import type { Terminal } from '../terminal/terminal';
import { identitiesIn, recipientsOf } from './snapshots/age-keys';
import { writeEncrypted } from './snapshots/encrypted-snapshot';
import { recipientFlags } from './snapshots/encryption-flags';
import { LARGE_READS, type SnapshotFile } from './snapshots/snapshot-file';

export const snapshotSave = command({
  usage: 'snapshot save [options] FILE',
  about: `  Retrieves an atomic, point-in-time snapshot of the state of the servers which
  includes key/value entries, service catalog and sessions.

  To create a snapshot and save it to "backup.snap":

    $ tribune snapshot save backup.snap

  To create a potentially stale snapshot from any available server (useful if no
  leader is available):

    $ tribune snapshot save -stale backup.snap

  To encrypt it to a public key of "age-keygen":

    $ tribune snapshot save -recipient=age1... backup.snap`,
  api: 'server',
  flags: {
    ...recipientFlags,
    'append-filename': text(
      'Append filename flag supports the following comma-separated arguments. 1. version, 2. dc. It appends these values to the filename provided in the command',
      '',
      'value',
    ),
  },
  async run({ flags, args, terminal, client }) {
    const recipients = recipientsOf(flags);
    const path = await withSuffixes(client(), fileOf(args), flags['append-filename'].split(','));
    // The file gets its name when it is complete and verified.
    const unverified = `${path}.unverified.tmp${randomInt(1e9)}`;
    await withTemporaryPath(unverified, async () => {
      const { Index } = await saveVerified(client(), unverified, { recipients, terminal });
      await withContext('Error renaming snapshot', () => renameFile(unverified, path));
      terminal.print(`Saved and verified snapshot to index ${Index}`);
    });
    return 0;
  },
});

/** `backup.snap` becomes `backup-1.22.7-dc1.snap`. */
async function withSuffixes(client: HttpClient, path: string, suffixes: readonly string[]): Promise<string> {
  const { dir, name, ext } = parse(path);
  const parts = [name];
  if (suffixes.includes('version')) parts.push(await leaderVersion(client));
  if (suffixes.includes('dc')) parts.push(await datacenterOf(client));
  return parts.length === 1 ? path : join(dir, `${parts.join('-')}${ext}`);
}

async function leaderVersion(client: HttpClient): Promise<string> {
  const { Servers } = await withContext('Error fetching version of Consul agent Leader', () =>
    client.ask('GET /v1/operator/autopilot/health'),
  );
  return Servers.find(({ Leader }) => Leader)?.Version ?? '';
}

async function datacenterOf(client: HttpClient): Promise<string> {
  const { Config } = await withContext('Error connecting to Consul agent and fetching datacenter/version', () =>
    client.ask('GET /v1/agent/self'),
  );
  return Config.Datacenter;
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
  readonly terminal?: Pick<Terminal, 'showStatus'>;
}

const SAVING = { title: 'Saving', unit: 'bytes' } as const;

/** Saves a snapshot, encrypted if there are recipients, and verifies its checksums. */
export async function saveVerified(
  client: HttpClient,
  path: string,
  { recipients, terminal = {}, ...how }: Saving,
): Promise<SnapshotSummary> {
  const context = 'Error verifying snapshot';
  if (recipients.length === 0) {
    const { isConsulArchive, readArchive, readConsulArchive } =
      require('@tribune/consul-data') as typeof import('@tribune/consul-data');
    await withProgress(terminal, SAVING, (advance) => download(client, path, { ...how, advance }));
    const { size: total } = await stat(path);
    const read = (await isConsulArchive(createReadStream(path))) ? readConsulArchive : readArchive;
    return withProgress(terminal, { title: 'Verifying', unit: 'bytes', total }, (advance) =>
      withContext(context, () => read(counted(createReadStream(path, LARGE_READS), advance), () => undefined)),
    );
  }
  return withProgress(terminal, SAVING, async (advance) => {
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

/** A failure of the source destroys the returned stream with the same error. */
export function counted(source: AsyncIterable<Uint8Array>, advance: Advance): Readable {
  const stream = counting(advance);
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

/** Gives `use` the snapshot that the command's argument means, as a local file. */
export function withSnapshotOf<T>(
  args: readonly string[],
  identityFiles: readonly string[],
  terminal: Terminal,
  use: (file: SnapshotFile, name: string | undefined) => Promise<T>,
): Promise<T> {
  const { withSavedSnapshot } = require('./snapshots/saved-snapshot') as typeof import('./snapshots/saved-snapshot');
  const [place, identities] = [fileOf(args), identitiesIn(identityFiles)];
  const tell = (line: string): void => terminal.printError(line);
  return withSavedSnapshot({ place, identities, env: terminal.env, tell }, (path, name) =>
    use({ path, identities }, name),
  );
}

export interface SnapshotSummary {
  readonly ID: string;
  readonly Size: number;
  readonly Index: number;
  readonly Term: number;
  readonly Version: number;
  /** A server's own file does not name the servers. */
  readonly Configuration?: ArchiveMeta['Configuration'];
}

/** The only argument of these commands. */
export function fileOf(args: readonly string[]): string {
  if (args.length === 0) throw new CommandError('Missing FILE argument');
  if (args.length > 1) throw new CommandError(`Too many arguments (expected 1, got ${args.length})`);
  return args[0]!;
}
