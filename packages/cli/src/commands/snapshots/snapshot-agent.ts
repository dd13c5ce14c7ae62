import { tmpdir } from 'node:os';
import { HttpFailure } from '@tribune/agent-client/failure';
import { HttpClient } from '@tribune/agent-client/http-client';
import { readSettings } from '@tribune/agent-client/settings';
import { readTextFile } from '@tribune/formats/file-text';
import { foregroundClock, sleep } from '@tribune/platform';
import { CommandError, expectArguments, withContext } from '../../errors/command-error';
import { printJson } from '../../json/exact-json';
import type { Terminal } from '../../terminal/terminal';
import { command } from '../command';
import { BucketStore } from './bucket-store';
import { S3Store } from './s3-store';
import { scheduleFlags } from './schedule-flags';
import { readScheduleSettings, type ScheduleSettings } from './schedule-settings';
import { SnapshotRetention } from './snapshot-retention';
import { saveSnapshot, SnapshotSchedule } from './snapshot-schedule';
import { SnapshotService } from './snapshot-service';
import { FolderStore, type SnapshotStore } from './snapshot-store';

export const snapshotAgent = command({
  usage: 'snapshot agent [options]',
  about: `  Saves a snapshot of the servers every hour, checks that it can be read, and
  keeps the last 30. Several of these commands may run: one of them works, and
  another one takes over when it fails. The service "consul-snapshot" has a
  check that becomes critical when a snapshot is missing.

  Into a directory:

      $ tribune snapshot agent -local-path=/backups

  Into a bucket of an S3-compatible store:

      $ tribune snapshot agent -aws-s3-bucket=backups \\
          -aws-s3-endpoint=https://s3.example.com -aws-s3-force-path-style

  Restore the newest one:

      $ tribune snapshot restore /backups`,
  api: 'server',
  flags: scheduleFlags,
  async run({ flags, args, terminal }) {
    expectArguments(args);
    const settings = readScheduleSettings(flags, terminal.env, (line) => terminal.printError(line));
    const api = { ...settings.api, ...Object.fromEntries(Object.entries(flags).filter(([, value]) => value)) };
    const store = await storeOf(settings, terminal);
    const { client, logout } = await connected(settings, api, terminal);
    const log = (line: string): void => terminal.print(`${new Date().toISOString()} ${line}`);
    const parts = { settings, client, store, retention: new SnapshotRetention(store, settings.retain, log), log };
    try {
      if (settings.intervalMs === 0) terminal.print(`Saved snapshot ${(await saveSnapshot(parts)).name}`);
      else {
        log('[INFO] Snapshot agent running');
        await new SnapshotSchedule(parts, new SnapshotService(client, settings)).run(terminal.interrupted());
      }
    } finally {
      await logout();
    }
    return 0;
  },
});

async function storeOf(
  { s3, bucket, scratchPath, localPath }: ScheduleSettings,
  { env }: Terminal,
): Promise<SnapshotStore> {
  if (s3) return new S3Store(s3, scratchPath || tmpdir(), env);
  if (bucket)
    return withContext('Error opening the bucket', async () => new BucketStore(bucket, scratchPath || tmpdir(), env));
  return withContext('Error opening the snapshot directory', () => new FolderStore(localPath).open());
}

interface Connection {
  readonly client: HttpClient;
  /** Deletes the token that was made for this command. */
  logout(): Promise<void>;
}

const RETRY_MS = 5_000;

/** The agent may still be starting: in Kubernetes both begin together. */
async function untilItWorks<T>(work: () => Promise<T>, signal: AbortSignal, log: (line: string) => void): Promise<T> {
  for (;;) {
    try {
      return await work();
    } catch (error) {
      if (signal.aborted || !(error instanceof HttpFailure && error.isTransient)) throw error;
      log(`Error logging in: ${error.message}`);
      await sleep(foregroundClock, RETRY_MS, signal);
    }
  }
}

async function connected(
  { login }: ScheduleSettings,
  api: Readonly<Record<string, unknown>>,
  terminal: Terminal,
): Promise<Connection> {
  const log = (line: string): void => terminal.printError(line);
  const clientWith = (flags: typeof api, isAnonymous = false): HttpClient =>
    new HttpClient(readSettings(flags, terminal.env, isAnonymous, log));
  if (login.method === '') return { client: clientWith(api), logout: async () => undefined };
  const BearerToken = login.file === '' ? login.token : readTextFile(login.file).trim();
  if (BearerToken === '')
    throw new CommandError('-login-auth-method needs -login-bearer-token or -login-bearer-token-file');
  const body = printJson({
    AuthMethod: login.method,
    BearerToken,
    Meta: login.meta as Readonly<Record<string, string>>,
  });
  const { SecretID } = await untilItWorks(
    () => clientWith(api, true).ask('POST /v1/acl/login', {}, { body }),
    terminal.interrupted(),
    log,
  );
  const client = clientWith({ ...api, 'token-file': '', token: SecretID });
  return { client, logout: () => client.tell('POST /v1/acl/logout', {}).catch(() => undefined) };
}
