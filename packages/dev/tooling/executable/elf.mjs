// Appends a note and a new entry point to a 64-bit ELF executable. Nothing of the original moves. Node's own tool, postject, can add only the note.
const [PT_LOAD, PT_NOTE, PT_PHDR] = [1, 4, 6];
const [EXECUTE, WRITE, READ] = [1, 2, 4];
const [E_ENTRY, E_PHOFF, E_PHNUM] = [24, 32, 56];
const HEADER_BYTES = 56;
/** This is the largest page size on arm64. */
const PAGE = 65_536;
/** The code follows the program headers in the same page. */
const CODE_OFFSET = 4_096;

const alignUp = (value, unit) => Math.ceil(value / unit) * unit;
const numberAt = (bytes, offset) => Number(bytes.readBigUInt64LE(offset));
const padded = (bytes, unit) => Buffer.concat([bytes], alignUp(bytes.length, unit));

function programHeaders(elf) {
  return Array.from({ length: elf.readUInt16LE(E_PHNUM) }, (_, i) => {
    const at = numberAt(elf, E_PHOFF) + i * HEADER_BYTES;
    const [offset, address, , fileSize, size, align] = [1, 2, 3, 4, 5, 6].map((word) => numberAt(elf, at + 8 * word));
    return { type: elf.readUInt32LE(at), flags: elf.readUInt32LE(at + 4), offset, address, fileSize, size, align };
  });
}

function encodeHeader({ type, flags, offset, address, fileSize, size, align }) {
  const bytes = Buffer.alloc(HEADER_BYTES);
  bytes.writeUInt32LE(type, 0);
  bytes.writeUInt32LE(flags, 4);
  for (const [i, value] of [offset, address, address, fileSize, size, align].entries())
    bytes.writeBigUInt64LE(BigInt(value), 8 + 8 * i);
  return bytes;
}

function noteHeader(name, contentBytes) {
  const sizes = Buffer.alloc(12);
  sizes.writeUInt32LE(name.length + 1, 0);
  sizes.writeUInt32LE(contentBytes, 4);
  return padded(Buffer.concat([sizes, Buffer.from(`${name}\0`)]), 4);
}

/**
 * `makeCode` gets the distances from its code to the old entry point and to the note's content, which is writable. It returns the code, and the offset of
 * its first instruction.
 */
export function extendExecutable(elf, { name, content }, makeCode) {
  const old = programHeaders(elf);
  const loads = old.filter(({ type }) => type === PT_LOAD);
  // Linux before 5.18 expects the program headers at the same distance from their file offset as the first segment.
  const base = loads[0].address - loads[0].offset;
  const start = alignUp(Math.max(elf.length, ...loads.map(({ address, size }) => address + size - base)), PAGE);
  const segment = (type, flags, offset, size, align) => ({
    type,
    flags,
    offset,
    address: base + offset,
    fileSize: size,
    size,
    align,
  });
  const header = noteHeader(name, content.length);
  const note = padded(Buffer.concat([header, content]), 4);
  const added = [
    segment(PT_LOAD, READ | EXECUTE, start, PAGE, PAGE),
    segment(PT_LOAD, READ | WRITE, start + PAGE, note.length, PAGE),
    segment(PT_NOTE, READ, start + PAGE, note.length, 4),
  ];
  const table = segment(PT_PHDR, READ, start, (old.length + added.length) * HEADER_BYTES, 8);
  const headers = [...old.map((one) => (one.type === PT_PHDR ? table : one)), ...added];
  const codeAddress = base + start + CODE_OFFSET;
  const { code, first } = makeCode({
    entry: numberAt(elf, E_ENTRY) - codeAddress,
    content: PAGE + header.length - CODE_OFFSET,
  });

  const result = Buffer.concat([elf], start + PAGE + note.length);
  Buffer.concat(headers.map(encodeHeader)).copy(result, start);
  code.copy(result, start + CODE_OFFSET);
  note.copy(result, start + PAGE);
  result.writeBigUInt64LE(BigInt(codeAddress + first), E_ENTRY);
  result.writeBigUInt64LE(BigInt(start), E_PHOFF);
  result.writeUInt16LE(headers.length, E_PHNUM);
  return result;
}
