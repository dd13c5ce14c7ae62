import { CLUSTER_CA, type ClusterCa } from '@tribune/model';
import { decodeDeltas } from '@tribune/state-store';
import { CommandError } from '../../errors/command-error';
import { openSnapshot, readSnapshot, type SnapshotFile } from '../snapshots/snapshot-file';

/** A verified snapshot, and what a server needs from it before it starts. */
export interface Backup {
  readonly ca: ClusterCa;
  readonly datacenter: string;
  /** Decrypts it, if it is encrypted. */
  readonly read: () => AsyncIterable<Uint8Array>;
}

export async function readBackup(file: SnapshotFile): Promise<Backup> {
  let ca: ClusterCa | undefined;
  let datacenter = '';
  const { meta } = await readSnapshot('Error reading snapshot', file, (chunk) => {
    for (const { table, row } of decodeDeltas(chunk)) {
      if (table === 'entries' && row.kind === CLUSTER_CA.kind) ca = JSON.parse(row.value) as ClusterCa;
      if (table === 'nodes') datacenter ||= row.datacenter;
    }
  });
  if (!meta.Configuration)
    throw new CommandError('This is a file of a server. Use one that "tribune snapshot" has saved.');
  if (!ca)
    throw new CommandError(
      'This snapshot has no cluster CA, so its cluster was set up by hand. Set up the servers as before, and use "tribune snapshot restore".',
    );
  return { ca, datacenter, read: (await openSnapshot(file)).read };
}
