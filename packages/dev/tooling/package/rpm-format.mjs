// The file format of RPM 4 (https://rpm-software-management.github.io/rpm/manual/format_v4.html), written without rpmbuild, so that the
// same files give the same bytes on every machine.
import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';

const [INT16, INT32, STRING, BINARY, STRINGS, TRANSLATED] = [3, 4, 6, 7, 8, 9];
const [SIGNATURE_REGION, HEADER_REGION] = [62, 63];

export const digest = (algorithm, ...parts) =>
  parts.reduce((hash, part) => hash.update(part), createHash(algorithm)).digest('hex');

const padded = (bytes, unit) => Buffer.concat([bytes], Math.ceil(bytes.length / unit) * unit);
const terminated = (texts) => Buffer.from(texts.map((one) => `${one}\0`).join(''));
const words = (...values) => Buffer.from(Uint32Array.from(values).buffer).swap32();

/** These functions make the values of tags. */
export const text = (value) => ({ type: STRING, count: 1, bytes: terminated([value]) });
export const translated = (value) => ({ ...text(value), type: TRANSLATED });
export const texts = (values) => ({ type: STRINGS, count: values.length, bytes: terminated(values) });
export const numbers = (values) => ({ type: INT32, count: values.length, bytes: words(...values), align: 4 });
export const shorts = (values) => ({
  type: INT16,
  count: values.length,
  bytes: Buffer.from(Uint16Array.from(values).buffer).swap16(),
  align: 2,
});

/** `tags` has the values by the numbers of their tags. The region marks all of them as covered by the digests. */
function header(region, tags) {
  let data = Buffer.alloc(0);
  const index = Object.entries(tags).map(([tag, { type, count, bytes, align = 1 }]) => {
    const before = padded(data, align);
    data = Buffer.concat([before, bytes]);
    return words(Number(tag), type, before.length, count);
  });
  const entries = index.length + 1;
  return Buffer.concat([
    words(0x8eade801, 0, entries, data.length + 16),
    words(region, BINARY, data.length, 16),
    ...index,
    data,
    words(region, BINARY, -16 * entries, 16),
  ]);
}

/** The payload is a cpio archive in the format `newc`. */
function cpio(files, epoch) {
  const entry = (name, inode, mode, content) => {
    const fields = [inode, mode, 0, 0, 1, epoch, content.length, 0, 0, 0, 0, Buffer.byteLength(name) + 1, 0];
    const start = `070701${fields.map((field) => field.toString(16).padStart(8, '0')).join('')}${name}\0`;
    return [padded(Buffer.from(start), 4), padded(content, 4)];
  };
  const entries = files.flatMap(({ path, mode, content }, i) => entry(`.${path}`, i + 1, mode, content));
  return Buffer.concat([...entries, ...entry('TRAILER!!!', 0, 0, Buffer.alloc(0))]);
}

/** Only `file` and old versions of rpm read more of the lead than its magic number. */
function lead(name) {
  const bytes = Buffer.concat([words(0xedabeedb, 0x03000000)], 96);
  bytes.write(name, 10, 65);
  words(0x00010005).copy(bytes, 76);
  return bytes;
}

/** `files` are in the order of the file tags, with absolute paths, and with their type in `mode`. */
export function rpmFile(name, tags, files, epoch) {
  const archive = cpio(files, epoch);
  const payload = gzipSync(archive);
  const main = header(HEADER_REGION, {
    ...tags,
    100: texts(['C']), // HEADERI18NTABLE
    1124: text('cpio'), // PAYLOADFORMAT
    1125: text('gzip'), // PAYLOADCOMPRESSOR
    1126: text('6'), // PAYLOADFLAGS
    5092: texts([digest('sha256', payload)]), // PAYLOADDIGEST
    5093: numbers([8]), // PAYLOADDIGESTALGO: SHA-256
  });
  const signature = header(SIGNATURE_REGION, {
    273: text(digest('sha256', main)), // SHA256
    1000: numbers([main.length + payload.length]), // SIZE
    1007: numbers([archive.length]), // PAYLOADSIZE
  });
  return Buffer.concat([lead(name), padded(signature, 8), main, payload]);
}
