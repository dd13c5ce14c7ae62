import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { HttpClient } from '@tribune/agent-client/http-client';
import { download, type SnapshotSummary } from '@tribune/snapshots/download';
import { StateMachine, type ReadTables, type View } from '@tribune/state-store';
import { readSnapshot } from '../snapshots/snapshot-file';

/** The whole state of a datacenter of Tribune or Consul, in memory. */
export interface DatacenterState {
  readonly index: number;
  readonly view: View;
  readonly tables: ReadTables;
  readonly configuration: SnapshotSummary['Configuration'];
  /** The numbers of Consul's objects that Tribune has no place for, by name. */
  readonly unsupported: ReadonlyMap<string, number>;
}

export async function stateOfFile(path: string, name = path): Promise<DatacenterState> {
  const machine = new StateMachine();
  const builder = machine.restore(0);
  const { meta, unsupported } = await readSnapshot(`Error reading ${name}`, { path }, (chunk) => builder.push(chunk));
  builder.finish();
  machine.skipTo(meta.Index);
  const { view } = machine;
  return { index: meta.Index, view, tables: view.tables, configuration: meta.Configuration, unsupported };
}

/** The snapshot has all secrets, so it is kept in a private directory, and only while it is read. */
export async function stateOfCluster(client: HttpClient): Promise<DatacenterState> {
  const directory = await mkdtemp(join(tmpdir(), 'tribune-migrate-'));
  try {
    const path = join(directory, 'state.snap');
    // Otherwise it would count as the last backup.
    await download(client, path, { pending: true });
    return await stateOfFile(path, 'the snapshot of the cluster');
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}
