/** Go's binary form of a time: a version, seconds since the year 1, nanoseconds, and the distance from UTC in minutes. */
const TIME_BYTES = 15;
const UTC = -1;
/** Seconds from the year 1 to 1970. */
const EPOCH_S = 62_135_596_800n;
const ZERO_TEXT = '0001-01-01T00:00:00Z';
const RFC3339 = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d{1,9}))?(Z|[+-]\d\d:\d\d)$/;

/** A time of RFC 3339 in that form, as UTC. Anything else is the zero time. */
export function packTime(text: string): Buffer {
  const bytes = Buffer.alloc(TIME_BYTES);
  bytes[0] = 1;
  bytes.writeInt16BE(UTC, 13);
  const [, local, fraction = '', zone] = RFC3339.exec(text) ?? [];
  if (local === undefined || text === ZERO_TEXT) return bytes;
  bytes.writeBigInt64BE(BigInt(Date.parse(`${local}${zone}`) / 1000) + EPOCH_S, 1);
  bytes.writeInt32BE(Number(fraction.padEnd(9, '0')), 9);
  return bytes;
}

export function unpackTime(bytes: Buffer): string {
  if (bytes.length !== TIME_BYTES || bytes[0] !== 1) return ZERO_TEXT;
  const seconds = bytes.readBigInt64BE(1);
  if (seconds === 0n) return ZERO_TEXT;
  const fraction = String(bytes.readInt32BE(9)).padStart(9, '0').replace(/0+$/, '');
  const date = new Date(Number(seconds - EPOCH_S) * 1000);
  if (Number.isNaN(date.getTime())) return ZERO_TEXT;
  return `${date.toISOString().slice(0, 19)}${fraction === '' ? '' : `.${fraction}`}Z`;
}
