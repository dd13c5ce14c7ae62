import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { consulRecords, type ConsulRecord } from './consul-records';
import { isConsulArchive, readArchive, readConsulArchive } from './snapshot-archive';
import { TAR_END, tarHeader, tarPadding } from './tar';

const HEADER = Buffer.from('\x81\xa9LastIndex\x0e', 'latin1');
/** Type 2, `{Key: "a", Flags: 2^64-1}`. */
const KEY = Buffer.from('0282a34b6579a161a5466c616773cfffffffffffffffff', 'hex');
/** Type 2, `{Value: <100,000 bytes>}`. */
const LARGE = Buffer.concat([Buffer.from('0281a556616c7565db000186a0', 'hex'), Buffer.alloc(100_000, 7)]);
const STATE = Buffer.concat([HEADER, KEY, LARGE, KEY]);

async function* inPieces(bytes: Buffer, size: number): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}

async function all(bytes: Buffer, size = 1_000): Promise<ConsulRecord[]> {
  const records: ConsulRecord[] = [];
  for await (const record of consulRecords(inPieces(bytes, size))) records.push(record);
  return records;
}

describe('the state of Consul', () => {
  it('is read record by record, in pieces of any size', async () => {
    const key = new Map<string, unknown>([
      ['Key', Buffer.from('a')],
      ['Flags', 18_446_744_073_709_551_615n],
    ]);
    for (const size of [1, 13, 1_000_000]) {
      const records = await all(STATE, size);
      expect(records.map(({ type, lastIndex }) => [type, lastIndex])).toEqual([
        [2, 14],
        [2, 14],
        [2, 14],
      ]);
      expect(records[0]!.value).toEqual(key);
      expect((records[1]!.value as Map<string, Buffer>).get('Value')).toHaveLength(100_000);
      expect(records[2]!.value).toEqual(key);
    }
  });

  it('is refused when it is cut off within a record', async () => {
    const ends = [HEADER.length, HEADER.length + KEY.length];
    for (let length = 0; length < HEADER.length + KEY.length + 20; length++) {
      if (ends.includes(length)) continue;
      await expect(all(STATE.subarray(0, length))).rejects.toMatchObject({ detail: { code: 'SNAPSHOT_ARCHIVE' } });
    }
  });

  it('is refused when it is something else', async () => {
    await expect(all(Buffer.from('TRST\x01rest'))).rejects.toThrow('was not written by Consul');
  });
});

/** As Go writes it, with the checksums in the other order. */
function archive(state = STATE, change: (tar: Buffer) => Buffer = (tar) => tar): Buffer {
  const meta = Buffer.from(`{"Version":1,"ID":"2-14-1","Index":14,"Term":2,"Peers":"","Size":${state.length}}\n`);
  const sum = (bytes: Buffer): string => createHash('sha256').update(bytes).digest('hex');
  const sums = Buffer.from(`${sum(state)}  state.bin\n${sum(meta)}  meta.json\n`);
  const file = (name: string, bytes: Buffer): Buffer[] => [
    tarHeader({ name, size: bytes.length, modifiedS: 1_600_000_000 }),
    bytes,
    tarPadding(bytes.length),
  ];
  const files = [...file('meta.json', meta), ...file('state.bin', state), ...file('SHA256SUMS', sums)];
  return gzipSync(change(Buffer.concat([...files, TAR_END])));
}

describe('a snapshot file of Consul', () => {
  it('is told apart from one of Tribune, and read', async () => {
    const file = archive();
    expect(await isConsulArchive(inPieces(file, 100))).toBe(true);
    const types: number[] = [];
    const meta = await readConsulArchive(inPieces(file, 100), ({ type }) => void types.push(type));
    expect([meta.Index, types]).toEqual([14, [2, 2, 2]]);
    await expect(readArchive(inPieces(file, 100))).rejects.toThrow('damaged');
  });

  it.each([
    ['text', Buffer.from('hello')],
    ['nothing', Buffer.alloc(0)],
    ['another archive', gzipSync(Buffer.alloc(2_000))],
    ['a cut one', archive().subarray(0, 40)],
  ])('is not %s', async (_what, file) => {
    expect(await isConsulArchive(inPieces(file, 100))).toBe(false);
  });

  it('is refused when the state changed', async () => {
    const file = archive(STATE, (tar) => {
      tar[tar.indexOf('LastIndex') + 60_000]! ^= 1;
      return tar;
    });
    await expect(readConsulArchive(inPieces(file, 5_000), () => undefined)).rejects.toThrow('checksum of SHA256SUMS');
  });
});
