import {
  CLUSTER_CA,
  OWNERSHIP,
  PRIMARY_STATUS,
  REPLICATION_STATUS,
  type ClusterCa,
  type Ownership,
} from '@tribune/model';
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
  const replication = new Map<string, string>();
  const { meta } = await readSnapshot('Error reading snapshot', file, (chunk) => {
    for (const { table, row } of decodeDeltas(chunk)) {
      if (table === 'entries' && row.kind === CLUSTER_CA.kind) ca = JSON.parse(row.value) as ClusterCa;
      if (table === 'entries' && row.kind === REPLICATION_STATUS) replication.set(row.name, row.value);
      if (table === 'nodes') datacenter ||= row.datacenter;
    }
  });
  if (!meta.Configuration)
    throw new CommandError('This is a file of a server. Use one that "tribune snapshot" has saved.');
  if (!ca)
    throw new CommandError(
      'This snapshot has no cluster CA, so its cluster was set up by hand. Set up the servers as before, and use "tribune snapshot restore".',
    );
  if (isOfSecondary(replication))
    throw new CommandError(
      `This snapshot is of the secondary datacenter ${datacenter}, which would become a second primary. Run "tribune cluster invite create -new-datacenter=${datacenter}" in the primary, and follow "Rebuild a secondary datacenter" in the manual.`,
    );
  return { ca, datacenter, read: (await openSnapshot(file)).read };
}

/** A promoted datacenter keeps the records of its replication. */
function isOfSecondary(replication: ReadonlyMap<string, string>): boolean {
  const ownership = replication.get(OWNERSHIP.name);
  if (ownership === undefined) return replication.has(PRIMARY_STATUS.name);
  return !(JSON.parse(ownership) as Ownership).wasPrimary;
}
