import { parseWholeJson, printJson } from '@tribune/http-api/exact-json';
import type { JsonObject } from '@tribune/model';
import { invalidArgument } from '../api/api-error';
import type { ReadConsistency } from '../api/catalog';
import type { CatalogProto, Received } from './messages';

/** A field that holds a JSON object as text, for any language to read; '' for null. Long integers keep every digit. */
export const jsonToWire = (value: JsonObject | null): string => (value === null ? '' : printJson(value));

export function jsonFromWire(text: string, field: string): JsonObject | null {
  if (text === '') return null;
  let value: unknown;
  try {
    value = parseWholeJson(text);
  } catch {
    throw invalidArgument(field, 'is not JSON');
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw invalidArgument(field, 'is not a JSON object');
  return value as JsonObject;
}

const UINT64_MAX = 2n ** 64n - 1n;

/** 64-bit integers as proto-loader gives them (decimal text) and takes them. */
export type Uint64 = string;

/** Revisions and indexes are safe integers in this process; anything else is an error of the sender. */
export function safeFromWire(text: Uint64, field: string): number {
  const value = Number(text);
  if (!Number.isSafeInteger(value) || value < 0) throw invalidArgument(field, `${text} is not between 0 and 2^53-1`);
  return value;
}

/** Opaque numbers of the user keep all 64 bits. */
export const bigFromWire = (text: Uint64): bigint => BigInt.asUintN(64, BigInt(text));

export function bigToWire(value: bigint, field: string): Uint64 {
  if (value < 0n || value > UINT64_MAX) throw invalidArgument(field, `${value} is not between 0 and 2^64-1`);
  return String(value);
}

/** The name of a value. One that this build does not know arrives as a number. */
type WireConsistency = Received<CatalogProto['ListNodesRequest']>['consistency'];

export const consistencyToWire = (consistency: ReadConsistency = 'linearizable'): WireConsistency =>
  consistency === 'stale' ? 'STALE' : 'LINEARIZABLE';

export function consistencyFromWire(wire: WireConsistency): ReadConsistency {
  if (wire === 'LINEARIZABLE') return 'linearizable';
  if (wire === 'STALE') return 'stale';
  throw invalidArgument('consistency', `${wire} is neither LINEARIZABLE nor STALE`);
}
