import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { ACL_KINDS } from '@tribune/acl';
import { CONFIG_ENTRY_KINDS, NAMESPACE, PARTITION, PREPARED_QUERY } from '@tribune/model';
import { systemClock } from '@tribune/platform';
import { decodeDeltas, StateMachine, type Delta, type TableName } from '@tribune/state-store';
import { ConsulReplay } from '../state/consul-log';
import { ConsulRows } from '../state/consul-rows';
import { consulRecords } from '../archive/consul-records';
import { framed } from '../archive/state-frames';
import {
  isConsulArchive,
  measured,
  metaWithoutServers,
  readConsulArchive,
  writeArchive,
} from '../archive/snapshot-archive';
import { ConsulFolderError } from './consul-folder-error';
import { RaftFolder, type LogEnd } from './raft-folder';

/** The state of a Consul datacenter, read completely and ready to be imported. */
export interface ConsulState {
  /** The index that it had. */
  readonly index: number;
  /** Numbers of objects by name. */
  readonly contents: ReadonlyMap<string, number>;
  /** The same of those that have no place here. */
  readonly unsupported: ReadonlyMap<string, number>;
  /** The numbers of writes that no snapshot of Consul confirms, by subject. */
  readonly unverified: ReadonlyMap<string, number>;
  /** Whether the import turns namespaces and partitions on. */
  readonly hasTenants: boolean;
  /** The namespaces and partitions that are created only because other objects belong to them. */
  readonly inferred: readonly string[];
  /** A snapshot file for `PUT /v1/snapshot?partial`. */
  archive(): AsyncIterable<Uint8Array>;
}

/** Reads a file that `consul snapshot save` made, or the `data_dir` of a server. */
export async function readConsulState(path: string): Promise<ConsulState> {
  return (await stat(path)).isDirectory() ? readFolder(path) : readFile(path);
}

async function readFile(path: string): Promise<ConsulState> {
  if (!(await isConsulArchive(createReadStream(path)))) {
    throw new ConsulFolderError(
      `${path} is not a snapshot of Consul. For a snapshot of Tribune use \`tribune snapshot restore\``,
    );
  }
  const contents = new Contents();
  const rows = new ConsulRows((chunk) => contents.add(chunk));
  const { Index: index } = await readConsulArchive(createReadStream(path), (record) => rows.add(record));
  await rows.flush();
  const { unsupported, hasTenants, inferred } = rows;
  const archive = (): AsyncIterable<Uint8Array> => createReadStream(path);
  return { index, contents: contents.counts, unsupported, unverified: new Map(), hasTenants, inferred, archive };
}

/** What one server has on its disk, committed or not. */
export interface ConsulServer {
  readonly machine: StateMachine;
  /** Numbers of objects that have no place here, by name. */
  readonly unsupported: ReadonlyMap<string, number>;
  /** The numbers of writes after its snapshot, for which the replay has decided whether Consul accepted them. */
  readonly unverified: ReadonlyMap<string, number>;
  readonly end: LogEnd;
}

/** Reads the `data_dir` of a server, or the folder `raft` in it. */
export async function readConsulServer(path: string): Promise<ConsulServer> {
  const folder = await RaftFolder.open(path);
  const machine = new StateMachine();
  const builder = machine.restore(folder.snapshotIndex);
  const rows = new ConsulRows((chunk) => builder.push(chunk), { isBeforeLog: true });
  if (folder.snapshotIndex > 0) for await (const record of consulRecords(folder.state())) await rows.add(record);
  await rows.flush();
  builder.finish();
  const replay = new ConsulReplay(machine, rows.unsupported, rows.notes);
  for await (const request of folder.requests(rows.begun)) replay.apply(request);
  return { machine, unsupported: rows.unsupported, unverified: replay.unverified, end: folder.end };
}

async function readFolder(path: string): Promise<ConsulState> {
  const { machine, unsupported, unverified } = await readConsulServer(path);
  const contents = new Contents();
  for (const chunk of machine.snapshot().chunks()) contents.add(chunk);
  const { revision: index } = machine;
  return {
    index,
    contents: contents.counts,
    unsupported,
    unverified,
    hasTenants: false,
    inferred: [],
    archive: () => archiveOf(machine),
  };
}

const NAMES: Partial<Record<TableName, string>> = {
  kv: 'keys',
  sessions: 'sessions',
  nodes: 'nodes',
  services: 'service instances',
  checks: 'checks',
};

const ENTRY_NAMES: Readonly<Record<string, string>> = {
  [PARTITION]: 'partitions',
  [NAMESPACE]: 'namespaces',
  [PREPARED_QUERY]: 'prepared queries',
  [ACL_KINDS.token]: 'ACL tokens',
  [ACL_KINDS.policy]: 'ACL policies',
  [ACL_KINDS.role]: 'ACL roles',
  [ACL_KINDS.authMethod]: 'ACL auth methods',
  [ACL_KINDS.bindingRule]: 'ACL binding rules',
};

/** Counts the rows that users know. */
class Contents {
  readonly counts = new Map<string, number>();

  add(chunk: Uint8Array): void {
    for (const delta of decodeDeltas(chunk)) {
      const name = nameOf(delta);
      if (name !== undefined) this.counts.set(name, (this.counts.get(name) ?? 0) + 1);
    }
  }
}

function nameOf(delta: Delta): string | undefined {
  if (delta.table !== 'entries') return NAMES[delta.table];
  return CONFIG_ENTRY_KINDS.includes(delta.row.kind) ? 'configuration entries' : ENTRY_NAMES[delta.row.kind];
}

/** Written twice: the size and checksum come before the content. */
async function* archiveOf(machine: StateMachine): AsyncGenerator<Uint8Array> {
  const state = (): AsyncIterable<Uint8Array> => framed(chunksOf(machine));
  const { size, sha256 } = await measured(state());
  const meta = metaWithoutServers(`consul-${machine.revision}`, machine.revision, size);
  yield* writeArchive(meta, { size, sha256, bytes: state() }, Math.floor(systemClock.wallMs() / 1000));
}

async function* chunksOf(machine: StateMachine): AsyncGenerator<Uint8Array> {
  yield* machine.snapshot().chunks();
}
