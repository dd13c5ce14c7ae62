/** Go's binary form: a version, seconds since the year 1, nanoseconds, and the distance from UTC in minutes. No text looks like this. */
const TIME_BYTES = 15;
const UTC = -1;
/** From the year 1 to 1970. */
const EPOCH_S = 62_135_596_800n;

/** Text as it is; a time in the form of RFC 3339. */
export const textOrTime = (bytes: Buffer): string => (isTime(bytes) ? timeText(bytes) : bytes.toString());

const isTime = (bytes: Buffer): boolean =>
  bytes.length === TIME_BYTES && bytes[0] === 1 && bytes.readBigUInt64BE(1) < 1n << 40n;

function timeText(bytes: Buffer): string {
  const offset = bytes.readInt16BE(13);
  const minutes = offset === UTC ? 0 : offset;
  const seconds = Number(bytes.readBigInt64BE(1) - EPOCH_S) + minutes * 60;
  const fraction = String(bytes.readInt32BE(9)).padStart(9, '0').replace(/0+$/, '');
  const local = new Date(seconds * 1000).toISOString().slice(0, 19);
  return `${local}${fraction === '' ? '' : `.${fraction}`}${zoneText(minutes)}`;
}

function zoneText(minutes: number): string {
  if (minutes === 0) return 'Z';
  const two = (value: number): string => String(Math.trunc(value)).padStart(2, '0');
  const distance = Math.abs(minutes);
  return `${minutes < 0 ? '-' : '+'}${two(distance / 60)}:${two(distance % 60)}`;
}
