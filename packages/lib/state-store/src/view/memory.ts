import type { Delta } from './delta';

const OBJECT_BYTES = 56;
const MEMBER_BYTES = 16;

/** Estimates the memory of a decoded row or command. A short message can be many small objects, so its length does not tell. */
export function memoryOf(value: unknown): number {
  if (typeof value === 'string') return value.length;
  if (typeof value !== 'object' || value === null) return 0;
  if (ArrayBuffer.isView(value)) return value.byteLength;
  let bytes = OBJECT_BYTES;
  if (Array.isArray(value)) for (const member of value) bytes += MEMBER_BYTES + memoryOf(member);
  else
    for (const name in value) bytes += MEMBER_BYTES + name.length + memoryOf((value as Record<string, unknown>)[name]);
  return bytes;
}

/** Any change keeps this much besides the contents of its rows. */
const DELTA_BYTES = 600;
const USUAL_ROW_BYTES = 2_048;
/** This covers the row's cached JSON, or text with two bytes per character. It was measured on the heap of a server. */
const USUAL_ROW_FACTOR = 1.25;
/** A text can have two bytes per character, and readers keep a parsed copy as long as the row exists. */
const LARGE_ROW_FACTOR = 4;

const beyondUsual = (bytes: number): number => Math.max(0, bytes - USUAL_ROW_BYTES);

/** Estimates the memory that a change retains while a history holds it. */
export function retainedBy(delta: Delta): number {
  if (delta.table === 'indexes') return DELTA_BYTES;
  if (delta.table === 'kv') {
    const replaced = delta.op === 'put' ? (delta.before?.value.length ?? 0) : 0;
    return DELTA_BYTES + delta.row.key.length + delta.row.value.length + replaced;
  }
  const [row, before] = [memoryOf(delta.row), delta.op === 'put' ? memoryOf(delta.before) : 0];
  // Consecutive changes share a row, so only one of the two counts, unless they are large.
  const usual = Math.ceil(USUAL_ROW_FACTOR * Math.min(Math.max(row, before), USUAL_ROW_BYTES));
  return DELTA_BYTES + usual + LARGE_ROW_FACTOR * (beyondUsual(row) + beyondUsual(before));
}
