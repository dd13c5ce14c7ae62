import { MsgpackWriter } from '@tribune/formats/msgpack';
import { declareSize } from '@tribune/platform';
import type { ReadTables } from '@tribune/state-store';
import { CONSUL_STATE_START } from '../archive/consul-records';
import { measured, metaWithoutServers, writeConsulArchive, type ArchiveMeta } from '../archive/snapshot-archive';
import { aclRecords } from './acl-records';
import { addressRecords } from './address-records';
import { authorityRecords } from './authority-records';
import { catalogRecords, federationRecords } from './catalog-records';
import { configRecords } from './config-records';
import { defaultTenantOf } from './default-tenant';
import { indexRecords } from './index-records';
import { keyRecords, sessionRecords } from './key-records';
import { ownEntries } from './own-entries';
import { peeringRecords } from './peering-records';
import { writeRaftDirectory } from './raft-directory';
import { metadataRecords, queryRecords, settingRecords } from './setting-records';
import type { Exported, Omission } from './snapshot-record';

export interface ConsulExport {
  readonly omissions: readonly Omission[];
  /** The bytes of a file for `consul snapshot restore`. */
  archive(): AsyncIterable<Uint8Array>;
  /** Creates the directory `raft` of a `data_dir`, with which Consul starts as one of these servers. */
  writeRaftDirectory(path: string, configuration: ArchiveMeta['Configuration']): Promise<void>;
}

/** Consul restores records one by one, so their order matters. */
const SECTIONS: readonly ((tables: ReadTables, index: number) => Iterable<Exported>)[] = [
  addressRecords,
  catalogRecords,
  sessionRecords,
  aclRecords,
  keyRecords,
  queryRecords,
  settingRecords,
  authorityRecords,
  configRecords,
  federationRecords,
  metadataRecords,
  peeringRecords,
  indexRecords,
  ownEntries,
];

/** Records are joined to pieces of this size before they are compressed. */
const PIECE_BYTES = declareSize({ name: 'consul-data.exportPieceBytes', default: 256 * 1024, min: 256 });

/** The state at `index` as a snapshot of Consul. Consul continues its log above that index. */
export async function exportToConsul(all: ReadTables, index: number, nowMs: number): Promise<ConsulExport> {
  const omissions: Omission[] = [];
  const tables = defaultTenantOf(all, index, (omission) => omissions.push(omission));
  // The archive has the size and checksum before the content, so the records are encoded twice.
  const { size, sha256 } = await measured(stateOf(tables, index, (omission) => omissions.push(omission)));
  const bytes = (): AsyncIterable<Buffer> => stateOf(tables, index, () => undefined);
  const meta = metaWithoutServers(`1-${index}-${nowMs}`, index, size);
  return {
    omissions,
    archive: () => writeConsulArchive(meta, { size, sha256, bytes: bytes() }, Math.floor(nowMs / 1000)),
    writeRaftDirectory: (path, Configuration) => writeRaftDirectory(path, { ...meta, Configuration }, bytes()),
  };
}

/** The same state as a leader of Consul sends it to a follower, in pieces. */
export const consulStateOf = (tables: ReadTables, index: number): AsyncIterable<Buffer> =>
  stateOf(
    defaultTenantOf(tables, index, () => undefined),
    index,
    () => undefined,
  );

async function* stateOf(tables: ReadTables, index: number, omit: (omission: Omission) => void): AsyncGenerator<Buffer> {
  let records = [CONSUL_STATE_START, new MsgpackWriter().integer(index).finish()];
  let size = 0;
  for (const section of SECTIONS) {
    for (const exported of section(tables, index)) {
      if (!Buffer.isBuffer(exported)) {
        omit(exported);
        continue;
      }
      records.push(exported);
      size += exported.length;
      if (!PIECE_BYTES.isReachedBy(size)) continue;
      yield Buffer.concat(records);
      [records, size] = [[], 0];
    }
  }
  yield Buffer.concat(records);
}
