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

/** Rows up to this size are covered by what their holders count for any change. */
const USUAL_ROW_BYTES = 2_048;
/** A text can have two bytes per character, and readers keep a parsed copy as long as the row exists. */
const LARGE_ROW_FACTOR = 4;

/** Estimates what a change keeps in memory beyond a usual one: the values of a key, or its other rows if they are large. */
export function extraMemoryOf(delta: Delta): number {
  if (delta.table === 'indexes') return 0;
  const before = delta.op === 'put' ? delta.before : undefined;
  if (delta.table === 'kv')
    return (
      delta.row.key.length + delta.row.value.length + ((before as typeof delta.row | undefined)?.value.length ?? 0)
    );
  return (
    LARGE_ROW_FACTOR *
    (Math.max(0, memoryOf(delta.row) - USUAL_ROW_BYTES) + Math.max(0, memoryOf(before) - USUAL_ROW_BYTES))
  );
}
