import { isUtf8 } from 'node:buffer';
import { declareSize } from '@tribune/platform';
import { localName } from '@tribune/tenancy';
import { isOfPass, Matches, type Pass, type Position, type Step } from './finding';
import { matchAt, type Match } from './match';
import type { Needle } from './needle';
import type { SearchScope } from './search-scope';

/** The rest of a longer value is not searched. Bytes. */
const VALUE_BYTES_MAX = 2_097_152;
/** A long value is searched in pieces, between which others have their turn. Characters. */
const PIECE_LENGTH = declareSize({ name: 'catalog-api.searchedPieceLength', default: 65_536, min: 64 });

/** Keys and their values. */
export function* keySteps(scope: SearchScope, [after]: Position, pass: Pass): Generator<Step> {
  for (const entry of scope.tables.kv.rows(after)) {
    const Key = localName(entry.key);
    if (!isOfPass(pass, isExactKey, scope, Key) || !scope.seesKey(entry)) {
      yield undefined;
      continue;
    }
    const matches = new Matches(scope);
    if (scope.covers('keys')) matches.look('Key', Key);
    if (scope.covers('values'))
      for (const needle of scope.needles) matches.add(needle, yield* valueSteps(entry.value, needle));
    yield matches.visited([entry.key], { Kind: 'key', Key });
  }
}

const isExactKey = (scope: SearchScope, key: string): boolean => scope.covers('keys') && scope.isExact(key);

function* valueSteps(value: Uint8Array, needle: Needle): Generator<undefined, Match | undefined> {
  if (isBinary(value)) return undefined;
  const text = Buffer.from(value.buffer, value.byteOffset, Math.min(value.length, VALUE_BYTES_MAX)).toString();
  for (let at = 0; at < text.length; at += PIECE_LENGTH.value) {
    if (at > 0) yield undefined;
    // The pieces overlap, so that nothing is missed between them.
    const piece = PIECE_LENGTH.isExceededBy(text.length)
      ? text.slice(at, at + PIECE_LENGTH.value + needle.length - 1)
      : text;
    const place = needle.placeIn(piece);
    if (place >= 0) return matchAt('Value', text, at + place, at + place + needle.length);
  }
  return undefined;
}

const isBinary = (value: Uint8Array): boolean => !isUtf8(value) || value.includes(0);
