import { tmpdir } from 'node:os';
import { HttpFailure } from '@tribune/agent-client/failure';
import { HttpClient } from '@tribune/agent-client/http-client';
import { readSettings } from '@tribune/agent-client/settings';
import { readTextFile } from '@tribune/formats/file-text';
import { printJson } from '@tribune/http-api/exact-json';
import { foregroundClock, sleep } from '@tribune/platform';
import { CommandError, withContext } from '@tribune/platform/command-error';
import { BucketStore } from '../stores/bucket-store';
import { S3Store } from '../stores/s3-store';
import { readScheduleSettings, type ScheduleFlags, type ScheduleSettings } from './schedule-settings';
import { SnapshotRetention } from '../stores/snapshot-retention';
import { saveSnapshot, SnapshotSchedule } from './snapshot-schedule';
import { SnapshotService } from './snapshot-service';
import { FolderStore, type SnapshotStore } from '../stores/snapshot-store';

interface Terminal {
  readonly env: Readonly<Record<string, string | undefined>>;
  print(line: string): void;
  printError(line: string): void;
  /** Aborted by SIGINT or SIGTERM. The first call disables their default action. */
  interrupted(): AbortSignal;
}

/** Saves snapshots until it is interrupted, or one if the interval is 0. The flags include those of the HTTP API. */
export async function runSnapshotAgent(flags: ScheduleFlags, terminal: Terminal): Promise<void> {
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
}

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
