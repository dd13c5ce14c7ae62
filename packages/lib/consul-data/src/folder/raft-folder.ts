import { createReadStream, existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { BoltFile } from './bolt-file';
import { ConsulFolderError } from './consul-folder-error';
import { Crc64 } from './crc64';
import {
  entryFromBolt,
  peerOf,
  peersIn,
  RequestReader,
  type LogEntry,
  type LoggedRequest,
  type RaftPeer,
} from './log-entry';
import type { RequestPart } from '../state/request-parts';
import { walEntries } from './wal-folder';

interface StoredSnapshot {
  readonly Index: number;
  readonly Term: number;
  /** CRC-64 of `state.bin`, in base64. */
  readonly CRC: string;
  readonly Configuration: { readonly Servers: readonly StoredServer[] | null };
}

interface StoredServer {
  readonly Suffrage: number;
  readonly ID: string;
  readonly Address: string;
}

/** Where a log ends, and which servers have it. */
export interface LogEnd {
  readonly index: number;
  readonly term: number;
  readonly peers: readonly RaftPeer[];
  /** The ids of all that were one since the oldest configuration here. */
  readonly everPeers: Set<string>;
}

/** What a server of Consul has on its disk: the newest snapshot, and the log behind it. */
export class RaftFolder {
  /** Complete when all requests were read. */
  end: LogEnd;

  private constructor(
    private readonly path: string,
    private readonly name: string,
    private readonly snapshot: StoredSnapshot | undefined,
  ) {
    const servers = snapshot?.Configuration.Servers ?? [];
    const peers = servers.map(({ ID, Address, Suffrage }) => peerOf(ID, Address, Suffrage));
    const everPeers = new Set(peers.map(({ id }) => id));
    this.end = { index: this.snapshotIndex, term: snapshot?.Term ?? 0, peers, everPeers };
  }

  /** `path` is Consul's `data_dir`, or the folder `raft` in it. */
  static async open(path: string): Promise<RaftFolder> {
    const folder = [join(path, 'raft'), path].find((one) => LOGS.some((log) => existsSync(join(one, log))));
    if (folder === undefined)
      throw new ConsulFolderError(
        `${path} is not the data_dir of a Consul server: it has no raft/raft.db and no raft/wal`,
      );
    const snapshots = await snapshotsIn(join(folder, 'snapshots'));
    const [name = '', snapshot] = snapshots.sort(([, a], [, b]) => b.Term - a.Term || b.Index - a.Index)[0] ?? [];
    return new RaftFolder(folder, name, snapshot);
  }

  /** The index of the newest snapshot; 0 when there is none. */
  get snapshotIndex(): number {
    return this.snapshot?.Index ?? 0;
  }

  /** `state.bin` of the newest snapshot. Throws at its end when it is damaged. */
  async *state(): AsyncGenerator<Uint8Array> {
    if (!this.snapshot) return;
    const path = join(this.path, 'snapshots', this.name, 'state.bin');
    const crc = new Crc64();
    for await (const piece of createReadStream(path)) {
      crc.update(piece as Buffer);
      yield piece as Buffer;
    }
    if (crc.digest().toString('base64') !== this.snapshot.CRC)
      throw new ConsulFolderError(`${path} is damaged: its checksum does not match`);
  }

  /** The requests behind the snapshot. */
  async *requests(begun: readonly RequestPart[]): AsyncGenerator<LoggedRequest> {
    const reader = new RequestReader(begun);
    for await (const entry of this.log()) {
      const request = reader.read(entry);
      if (request) yield request;
    }
  }

  /** The entries behind the snapshot. */
  async *log(): AsyncGenerator<LogEntry> {
    let expected = this.snapshotIndex + 1;
    for await (const entry of this.entries(expected)) {
      if (entry.index !== expected)
        throw new ConsulFolderError(`${this.path} is damaged: entry ${expected} of its log is missing`);
      expected++;
      const { index, term } = entry;
      const { everPeers } = this.end;
      const peers = peersIn(entry) ?? this.end.peers;
      if (peers !== this.end.peers) for (const { id } of peers) everPeers.add(id);
      this.end = { index, term, peers, everPeers };
      yield entry;
    }
  }

  /** The newest term that the server has seen, which can be later than that of its last entry. */
  async currentTerm(): Promise<number> {
    const bolt = join(this.path, 'raft.db');
    const isBolt = existsSync(bolt);
    const file = await BoltFile.open(isBolt ? bolt : join(this.path, 'wal', 'wal-meta.db'));
    try {
      for await (const { key, value } of file.pairs(isBolt ? 'conf' : 'stable'))
        if (key.toString() === 'CurrentTerm') return Number(isBolt ? value.readBigUInt64BE() : value.readBigUInt64LE());
      return 0;
    } finally {
      await file.close();
    }
  }

  /** Consul uses an older log as long as there is one. */
  private entries(from: number): AsyncGenerator<LogEntry> {
    const bolt = join(this.path, 'raft.db');
    return existsSync(bolt) ? boltEntries(bolt, from) : walEntries(join(this.path, 'wal'), from);
  }
}

const LOGS = ['raft.db', 'wal'];

async function snapshotsIn(folder: string): Promise<(readonly [name: string, meta: StoredSnapshot])[]> {
  const names = existsSync(folder) ? await readdir(folder) : [];
  const complete = names.filter((name) => !name.endsWith('.tmp') && existsSync(join(folder, name, 'meta.json')));
  return Promise.all(
    complete.map(async (name) => {
      const text = await readFile(join(folder, name, 'meta.json'), 'utf8');
      return [name, JSON.parse(text) as StoredSnapshot] as const;
    }),
  );
}

async function* boltEntries(path: string, from: number): AsyncGenerator<LogEntry> {
  const key = Buffer.alloc(8);
  key.writeBigUInt64BE(BigInt(from));
  const file = await BoltFile.open(path);
  try {
    for await (const { value } of file.pairs('logs', key)) yield entryFromBolt(value);
  } finally {
    await file.close();
  }
}
