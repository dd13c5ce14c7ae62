import { createHash } from 'node:crypto';

/** A 64-bit hash of a text. */
export const hash64 = (text: string): bigint => createHash('sha256').update(text).digest().readBigUInt64BE();
