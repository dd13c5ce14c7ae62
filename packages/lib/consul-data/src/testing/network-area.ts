import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { Crc64 } from '../folder/crc64';

/** The type of a peering and what follows it. */
const PEERING = /\x23(?:\xda[^]{2}|\x0a[^]{1,2})\x0a\x24[0-9a-f-]{36}/;
const NETWORK_AREA = 10;

const TAR_BLOCK = 512;
const STATE = 'state.bin';

function changeState(state: Buffer): void {
  const at = PEERING.exec(state.toString('latin1'))?.index;
  if (at === undefined) throw new Error('there is no peering');
  state[at] = NETWORK_AREA;
}

/** Gives the newest snapshot of a `data_dir` a network area of Consul Enterprise in the place of its peering. */
export function addNetworkArea(dataDir: string): void {
  const snapshots = join(dataDir, 'raft/snapshots');
  const folder = join(snapshots, readdirSync(snapshots).sort().at(-1)!);
  const state = readFileSync(join(folder, STATE));
  changeState(state);
  writeFileSync(join(folder, STATE), state);
  const crc = new Crc64();
  crc.update(state);
  const meta = JSON.parse(readFileSync(join(folder, 'meta.json'), 'utf8')) as object;
  writeFileSync(join(folder, 'meta.json'), JSON.stringify({ ...meta, CRC: crc.digest().toString('base64') }));
}

/** The same for a snapshot file. */
export function withNetworkArea(archive: Buffer): Buffer {
  const tar = gunzipSync(archive);
  const header = tar.indexOf(`${STATE}\0`);
  const length = parseInt(tar.toString('latin1', header + 124, header + 136), 8);
  const state = tar.subarray(header + TAR_BLOCK, header + TAR_BLOCK + length);
  const before = sumOf(state);
  changeState(state);
  tar.write(sumOf(state), tar.indexOf(before), 'latin1');
  return gzipSync(tar);
}

const sumOf = (bytes: Buffer): string => createHash('sha256').update(bytes).digest('hex');
