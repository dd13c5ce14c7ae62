import { randomInt } from 'node:crypto';
import { createWriteStream, existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { exportToConsul, type ConsulExport, type Omission } from '@tribune/consul-data';
import { areWritesFrozen } from '@tribune/model';
import { fileErrorText } from '@tribune/platform/file-error';
import { renameFile } from '@tribune/platform/system';
import { CommandError } from '../../errors/command-error';
import { text, toggle } from '../../flags/flag';
import { linesOf } from '../../output/printable';
import { command } from '../command';
import { fileOf } from '../snapshot';
import { readSnapshot } from '../snapshots/snapshot-file';
import { stateOfCluster, stateOfFile, type DatacenterState } from './datacenter-state';

const NOT_FROZEN = `The cluster still accepts writes, which the export would lack. For a rollback, run "tribune migrate freeze" first.
For a trial, export a file of "tribune snapshot save" with -snapshot.`;

export const migrateExport = command({
  usage: 'migrate export [options] FILE',
  about: `  Saves the state of the datacenter as a snapshot that "consul snapshot restore"
  accepts, and lists what Consul has no place for. Consul continues with higher
  indexes than Tribune has used. With ACLs, it needs a management token.

  From the running cluster, whose writes must be frozen so that none is lost:

    $ tribune migrate freeze
    $ tribune migrate export rollback.snap

  From a file that "tribune snapshot save" wrote:

    $ tribune migrate export -snapshot=backup.snap rollback.snap

  As a directory to copy to data_dir/raft on each stopped server. Consul then
  has the state before it serves any request:

    $ tribune migrate export -raft-dir rollback`,
  api: 'server',
  flags: {
    snapshot: text('Read this snapshot instead of the running cluster.', '', 'file'),
    'raft-dir': toggle("Create the directory raft of a Consul server's data_dir instead of a snapshot file."),
  },
  async run({ flags, args, terminal, client }) {
    const path = fileOf(args);
    const { tables, index, configuration, unsupported } = await (flags.snapshot === ''
      ? stateOfCluster(client())
      : stateOfFile(flags.snapshot));
    if (unsupported.size > 0) throw new CommandError('This is already a snapshot of Consul: restore it as it is');
    if (flags.snapshot === '' && !areWritesFrozen(tables)) throw new CommandError(NOT_FROZEN);
    const exported = await exportToConsul(tables, index, Date.now());
    await (flags['raft-dir'] ? saveDirectory(exported, configuration, path) : saveFile(exported, path));
    const { omissions } = exported;
    terminal.print(`Exported the state at index ${index} for Consul`);
    if (omissions.length > 0) terminal.print(`Consul has no place for:\n${linesOf(omissions.map(omissionLine))}`);
    return 0;
  },
});

const omissionLine = ({ what, name }: Omission): string => (name === undefined ? `  ${what}` : `  ${what}: ${name}`);

const saveFile = (exported: ConsulExport, path: string): Promise<void> =>
  save(path, async (unverified) => {
    await pipeline(exported.archive(), createWriteStream(unverified, { flags: 'wx', mode: 0o600, flush: true }));
    await readSnapshot('Error verifying the export', { path: unverified });
  });

function saveDirectory(
  exported: ConsulExport,
  configuration: DatacenterState['configuration'],
  path: string,
): Promise<void> {
  if (existsSync(path)) throw new CommandError(`${path} already exists`);
  if (!configuration?.Servers.length)
    throw new CommandError('This snapshot does not name the servers: export it without -raft-dir');
  return save(path, (unverified) => exported.writeRaftDirectory(unverified, configuration));
}

/** The export gets its name when it is complete. */
async function save(path: string, write: (unverified: string) => Promise<void>): Promise<void> {
  const unverified = `${resolve(path)}.unverified.tmp${randomInt(1e9)}`;
  try {
    await write(unverified);
    await renameFile(unverified, path);
  } catch (error) {
    const { syscall } = error as NodeJS.ErrnoException;
    throw syscall ? new CommandError(`Error writing the export: ${fileErrorText(syscall, path, error)}`) : error;
  } finally {
    await rm(unverified, { recursive: true, force: true });
  }
}
