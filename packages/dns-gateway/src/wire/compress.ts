import { HEADER_BYTES, POINTER_REACH, TYPE } from './codes';
import { labelOffsets, type Name } from './name';
import { readName } from './response';

/** Type, class, TTL and the length of the data follow a record's owner. */
const FIELDS_BYTES = 10;

/** The data of these types has this many names, after this many bytes. */
const LAYOUTS = new Map<number, { readonly names: number; readonly after: number }>([
  ...[TYPE.A, TYPE.AAAA, TYPE.TXT, TYPE.OPT].map((type) => [type, { names: 0, after: 0 }] as const),
  ...[TYPE.NS, TYPE.CNAME, TYPE.PTR].map((type) => [type, { names: 1, after: 0 }] as const),
  [TYPE.SOA, { names: 2, after: 0 }],
  [TYPE.MX, { names: 1, after: 2 }],
  [TYPE.SRV, { names: 1, after: 6 }],
]);

/**
 * Compresses the names in a recursor's response, whose question's name ends at `nameEnd`. The response stays as it is if it is
 * compressed already, or malformed, or has a type whose data could hide a pointer or a signature.
 */
export function compressed(response: Buffer, nameEnd: number): Buffer {
  const start = nameEnd + 4;
  if (response.readUInt16BE(4) !== 1 || (response[start] ?? 0xc0) >= 0xc0) return response;
  const copy = new CompressedCopy(response);
  copy.bytesUpTo(HEADER_BYTES);
  if (!copy.name(true)) return response;
  copy.bytesUpTo(start);
  const records = response.readUInt16BE(6) + response.readUInt16BE(8) + response.readUInt16BE(10);
  for (let left = records; left > 0; left--) if (!copy.record()) return response;
  return copy.length < response.length ? Buffer.concat(copy.parts) : response;
}

/** Copies a message from its start. A method returns false if the message cannot be copied. */
class CompressedCopy {
  readonly parts: Buffer[] = [];
  length = 0;
  private at = 0;
  private readonly suffixes = new Map<string, number>();

  constructor(private readonly source: Buffer) {}

  record(): boolean {
    if (!this.name(true) || this.at + FIELDS_BYTES > this.source.length) return false;
    const fields = this.bytesUpTo(this.at + FIELDS_BYTES);
    const type = fields.readUInt16BE(0);
    const layout = LAYOUTS.get(type);
    const [dataStart, end] = [this.length, this.at + fields.readUInt16BE(8)];
    if (!layout || end > this.source.length) return false;
    this.bytesUpTo(this.at + layout.after);
    // RFC 2782 forbids compressing the target.
    for (let left = layout.names; left > 0; left--) if (!this.name(type !== TYPE.SRV)) return false;
    if (this.at > end) return false;
    this.bytesUpTo(end);
    if (this.length > this.source.length) return false;
    fields.writeUInt16BE(this.length - dataStart, 8);
    return true;
  }

  name(mayPoint: boolean): boolean {
    const found = readName(this.source, this.at);
    if (found) this.add(this.encoded(found.name, mayPoint), found.end);
    return found !== undefined;
  }

  bytesUpTo(end: number): Buffer {
    return this.add(Buffer.from(this.source.subarray(this.at, end)), end);
  }

  private encoded(name: Name, mayPoint: boolean): Buffer {
    for (const offset of labelOffsets(name)) {
      const suffix = name.toString('latin1', offset);
      const known = this.suffixes.get(suffix);
      if (known !== undefined && mayPoint)
        return Buffer.concat([name.subarray(0, offset), Buffer.of(0xc0 | (known >> 8), known)]);
      if (this.length + offset < POINTER_REACH) this.suffixes.set(suffix, this.length + offset);
    }
    return name;
  }

  private add(bytes: Buffer, sourceEnd: number): Buffer {
    this.parts.push(bytes);
    this.length += bytes.length;
    this.at = sourceEnd;
    return bytes;
  }
}
