import { createHash, type Hash } from 'node:crypto';
import { ArchiveError } from './archive-error';
import { ByteReader } from './byte-reader';
import { CONSUL_STATE_START, consulRecords, type ConsulRecord } from './consul-records';
import { gunzipped, gzipped } from './gzip-stream';
import { sealed, unsealed } from './seal';
import { unframed } from './state-frames';
import { readTarHeader, TAR_END, tarHeader, tarPadding } from './tar';

/** `meta.json`, as Consul writes it. */
export interface ArchiveMeta {
  readonly Version: number;
  readonly ID: string;
  readonly Index: number;
  readonly Term: number;
  readonly Peers: string;
  readonly Configuration: {
    readonly Servers: readonly { readonly Suffrage: number; readonly ID: string; readonly Address: string }[];
  };
  readonly ConfigurationIndex: number;
  /** Bytes of `state.bin`. */
  readonly Size: number;
}

/** `state.bin`; its size and checksum must be known before the first byte is written. */
export interface ArchiveState {
  readonly size: number;
  readonly sha256: string;
  readonly bytes: AsyncIterable<Uint8Array>;
}

const META_BYTES_MAX = 1 << 20;
const NAMES = ['meta.json', 'state.bin', 'SHA256SUMS'] as const;

/**
 * Consul restores only the versions 0 and 1, and checks that before it reads the state. With version 1 it would panic on Tribune's state.
 * Every release of Tribune accepts any version.
 */
const OWN_VERSION = 1000;
const CONSUL_VERSION = 1;

type Meta = Omit<ArchiveMeta, 'Version'>;

/** A snapshot file: a sealed gzip tar of `meta.json`, `state.bin` and `SHA256SUMS`, laid out as Consul's. */
export function writeArchive(meta: Meta, state: ArchiveState, modifiedS: number): AsyncIterable<Uint8Array> {
  return sealed(gzipped(tarOf(metaFile(meta, OWN_VERSION), state, modifiedS)));
}

/** The same for a state in Consul's format. */
export function writeConsulArchive(meta: Meta, state: ArchiveState, modifiedS: number): AsyncIterable<Uint8Array> {
  return gzipped(tarOf(metaFile(meta, CONSUL_VERSION), state, modifiedS));
}

const metaFile = (meta: Meta, Version: number): Buffer => Buffer.from(`${JSON.stringify({ ...meta, Version })}\n`);

/** Describes a state that was converted, and so belongs to no group of servers. */
export const metaWithoutServers = (ID: string, Index: number, Size: number): Meta => ({
  ID,
  Index,
  Term: 1,
  Peers: '',
  Configuration: { Servers: [] },
  ConfigurationIndex: 0,
  Size,
});

/** Reads a state once, for its size and checksum. */
export async function measured(bytes: AsyncIterable<Uint8Array>): Promise<Omit<ArchiveState, 'bytes'>> {
  const hash = createHash('sha256');
  let size = 0;
  for await (const piece of hashed(bytes, hash)) size += piece.length;
  return { size, sha256: hash.digest('hex') };
}

async function* tarOf(meta: Buffer, state: ArchiveState, modifiedS: number): AsyncGenerator<Uint8Array> {
  const sums = Buffer.from(sumsOf(sha256(meta), state.sha256));
  const whole = async function* (bytes: Buffer): AsyncGenerator<Uint8Array> {
    yield bytes;
  };
  yield* tarFile(NAMES[0], meta.length, modifiedS, whole(meta));
  yield* tarFile(NAMES[1], state.size, modifiedS, state.bytes);
  yield* tarFile(NAMES[2], sums.length, modifiedS, whole(sums));
  yield TAR_END;
}

async function* tarFile(
  name: string,
  size: number,
  modifiedS: number,
  bytes: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  yield tarHeader({ name, size, modifiedS });
  yield* bytes;
  yield tarPadding(size);
}

/** `verified`: the same private copy was read to its end before, so its SHA-256 sums are not computed again. gzip still checks its own. */
export type ArchiveTrust = 'unverified' | 'verified';

/**
 * Reads a snapshot file from its first byte to its last and gives each chunk of the state to `use`. Resolves with the
 * meta data only if every byte is what was written; until then the chunks must not be used.
 */
export function readArchive(
  file: AsyncIterable<Uint8Array>,
  use: (chunk: Uint8Array) => void | Promise<void> = () => undefined,
  trust: ArchiveTrust = 'unverified',
): Promise<ArchiveMeta> {
  return read(trust === 'verified' ? file : unsealed(startingAsGzip(file)), { divide: unframed, use, trust });
}

/** The same for a snapshot file of Consul, which has no seal: its checksums are those of the files inside. */
export function readConsulArchive(
  file: AsyncIterable<Uint8Array>,
  use: (record: ConsulRecord) => void | Promise<void>,
  trust: ArchiveTrust = 'unverified',
): Promise<ArchiveMeta> {
  return read(startingAsGzip(file), { divide: consulRecords, use, trust });
}

/** False also for what is no snapshot at all: {@link readArchive} says what is wrong with it. */
export async function isConsulArchive(file: AsyncIterable<Uint8Array>): Promise<boolean> {
  const reader = new ByteReader(gunzipped(startingAsGzip(file)));
  try {
    await takeMeta(reader);
    await readTarHeader(reader, NAMES[1]);
    return CONSUL_STATE_START.equals(await reader.take(CONSUL_STATE_START.length));
  } catch (error) {
    if (error instanceof ArchiveError) return false;
    throw error;
  } finally {
    await reader.close();
  }
}

/** Reads only the beginning of a snapshot file of either kind. Nothing is verified. */
export async function readArchiveMeta(file: AsyncIterable<Uint8Array>): Promise<ArchiveMeta> {
  const reader = new ByteReader(gunzipped(startingAsGzip(file)));
  try {
    return metaOf(await takeMeta(reader));
  } finally {
    await reader.close();
  }
}

interface Reading<T> {
  /** How the state is divided. */
  readonly divide: (state: AsyncIterable<Uint8Array>) => AsyncIterable<T>;
  readonly use: (part: T) => void | Promise<void>;
  readonly trust: ArchiveTrust;
}

async function read<T>(file: AsyncIterable<Uint8Array>, reading: Reading<T>): Promise<ArchiveMeta> {
  try {
    return await readTar(new ByteReader(gunzipped(file)), reading);
  } catch (error) {
    if (!(error instanceof ArchiveError) || error.message.startsWith(NOT_GZIP)) throw error;
    throw new ArchiveError(`failed to read snapshot file: ${error.message}`, error);
  }
}

async function readTar<T>(reader: ByteReader, { divide, use, trust }: Reading<T>): Promise<ArchiveMeta> {
  const text = await takeMeta(reader);
  const meta = metaOf(text);
  const state = await readTarHeader(reader, NAMES[1]);
  const hash = createHash('sha256');
  const bytes = reader.stream(state.size);
  for await (const part of divide(trust === 'verified' ? bytes : hashed(bytes, hash))) await use(part);
  await skipPadding(reader, state.size);
  const sums = await readTarHeader(reader, NAMES[2]);
  const expected = sumsOf(sha256(text), hash.digest('hex'));
  const isSame = sums.size === expected.length && isSameList((await reader.take(sums.size)).toString(), expected);
  if ((!isSame && trust !== 'verified') || meta.Size !== state.size)
    throw new ArchiveError('a file does not have the checksum of SHA256SUMS');
  await skipPadding(reader, sums.size);
  // Reading to the end is what checks the seal.
  for await (const end of reader.rest())
    if (end.some((byte) => byte !== 0)) throw new ArchiveError('unexpected data after the last file');
  return meta;
}

/** Consul writes the lines in any order. */
const isSameList = (a: string, b: string): boolean => a.split('\n').sort().join() === b.split('\n').sort().join();

async function takeMeta(reader: ByteReader): Promise<Buffer> {
  const { size } = await readTarHeader(reader, NAMES[0]);
  if (size > META_BYTES_MAX) throw new ArchiveError(`meta.json has ${size} bytes`);
  const text = await reader.take(size);
  await skipPadding(reader, size);
  return text;
}

function metaOf(text: Buffer): ArchiveMeta {
  try {
    const meta = JSON.parse(text.toString()) as ArchiveMeta;
    const numbers = [meta.Version, meta.Index, meta.Term, meta.Size];
    if (typeof meta.ID === 'string' && numbers.every((value) => Number.isSafeInteger(value) && value >= 0)) return meta;
  } catch (error) {
    throw new ArchiveError('failed to read snapshot metadata: it is not JSON', error);
  }
  throw new ArchiveError('failed to read snapshot metadata: a field is missing');
}

const NOT_GZIP = 'failed to decompress snapshot';
const ENCRYPTED = 'it is encrypted: use "tribune snapshot restore -identity=FILE", or decrypt it with "age -d"';

/** The most frequent error has Consul's text. */
async function* startingAsGzip(file: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let first = true;
  for await (const piece of file) {
    if (first && /^(age-encryption|-----BEGIN AGE)/.test(Buffer.from(piece.subarray(0, 14)).toString()))
      throw new ArchiveError(`${NOT_GZIP}: ${ENCRYPTED}`);
    if (first && piece.length > 0 && piece[0] !== 0x1f) throw new ArchiveError(`${NOT_GZIP}: gzip: invalid header`);
    first &&= piece.length === 0;
    yield piece;
  }
  if (first) throw new ArchiveError(`${NOT_GZIP}: EOF`);
}

async function skipPadding(reader: ByteReader, size: number): Promise<void> {
  await reader.take(tarPadding(size).length);
}

async function* hashed(bytes: AsyncIterable<Uint8Array>, hash: Hash): AsyncGenerator<Uint8Array> {
  for await (const piece of bytes) {
    hash.update(piece);
    yield piece;
  }
}

const sha256 = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex');
const sumsOf = (meta: string, state: string): string => `${meta}  ${NAMES[0]}\n${state}  ${NAMES[1]}\n`;
