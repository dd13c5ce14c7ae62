import { randomInt } from 'node:crypto';
import { join, parse } from 'node:path';
import type { HttpClient } from '@tribune/agent-client/http-client';
import { renameFile } from '@tribune/platform/system';
import { withTemporaryPath } from '@tribune/platform/temporary-path';
import { saveVerified } from '@tribune/snapshots/download';
import { identitiesIn, recipientsOf } from '@tribune/snapshots/encryption/age-keys';
import { CommandError, withContext } from '../errors/command-error';
import { text } from '../flags/flag';
import { command } from './command';
import { withProgress } from '../terminal/progress';
import type { Terminal } from '../terminal/terminal';
import { recipientFlags } from './snapshots/encryption-flags';
import type { SnapshotFile } from './snapshots/snapshot-file';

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
      const { Index } = await saveVerified(client(), unverified, {
        recipients,
        withProgress: (what, work) => withProgress(terminal, what, work),
      });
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

/** The only argument of these commands. */
export function fileOf(args: readonly string[]): string {
  if (args.length === 0) throw new CommandError('Missing FILE argument');
  if (args.length > 1) throw new CommandError(`Too many arguments (expected 1, got ${args.length})`);
  return args[0]!;
}
