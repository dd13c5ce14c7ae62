/**
 * The short form of a key's large values. The value after the change is compressed if that pays. Of the value before it, only the
 * part that differs is stored. A record still needs no other record to be read.
 */
import { compressed, decompressed } from '@tribune/platform';
import type { ByteReader, ByteWriter } from './bytes';

/** Values are compared in steps of this many bytes. */
const STEP_BYTES = 4_096;

interface Part {
  readonly isCompressed: boolean;
  readonly bytes: Uint8Array;
}

export interface PackedValues {
  readonly after: Part;
  /** The lengths of the beginning and of the end that both values have. */
  readonly sameHead: number;
  readonly sameTail: number;
  /** What the earlier value has between those. */
  readonly between: Part;
}

export function packValues(after: Uint8Array, before: Uint8Array): PackedValues {
  const shorter = Math.min(after.length, before.length);
  const sameHead = sameBytes(shorter, (from, to) => isEqual(after.subarray(from, to), before.subarray(from, to)));
  const fromEnd = (bytes: Uint8Array, from: number, to: number) => bytes.subarray(-to, bytes.length - from);
  const sameTail = sameBytes(shorter - sameHead, (from, to) =>
    isEqual(fromEnd(after, from, to), fromEnd(before, from, to)),
  );
  const between = partOf(before.subarray(sameHead, before.length - sameTail));
  return { after: partOf(after), sameHead, sameTail, between };
}

export const packedBytes = ({ after, between }: PackedValues): number => after.bytes.length + between.bytes.length;

export const valueAfter = ({ after }: PackedValues): Uint8Array => bytesOf(after);

export const valueBefore = ({ sameHead, sameTail, between }: PackedValues, after: Uint8Array): Uint8Array =>
  Buffer.concat([after.subarray(0, sameHead), bytesOf(between), after.subarray(after.length - sameTail)]);

export function writeValues(writer: ByteWriter, { after, sameHead, sameTail, between }: PackedValues): void {
  writer.number(sameHead);
  writer.number(sameTail);
  for (const { isCompressed, bytes } of [after, between]) {
    writer.number(Number(isCompressed));
    writer.value(bytes);
  }
}

export function readValues(reader: ByteReader): PackedValues {
  const part = (): Part => ({ isCompressed: reader.number() === 1, bytes: reader.value() });
  return { sameHead: reader.number(), sameTail: reader.number(), after: part(), between: part() };
}

/** Returns the length of the whole steps that are the same, counted from the first. */
function sameBytes(bytesMax: number, isSame: (from: number, to: number) => boolean): number {
  let bytes = 0;
  while (bytes + STEP_BYTES <= bytesMax && isSame(bytes, bytes + STEP_BYTES)) bytes += STEP_BYTES;
  return bytes;
}

const isEqual = (a: Uint8Array, b: Uint8Array): boolean => Buffer.compare(a, b) === 0;

function partOf(bytes: Uint8Array): Part {
  const shorter = compressed(bytes);
  return { isCompressed: shorter !== undefined, bytes: shorter ?? bytes };
}

const bytesOf = ({ isCompressed, bytes }: Part): Uint8Array => (isCompressed ? decompressed(bytes) : bytes);
