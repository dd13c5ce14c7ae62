import { encodeJson } from '@tribune/http-api';
import type { Tenant } from '@tribune/tenancy';
import type { Entry, FilterProblem, Kind } from './kind';
import { kindNamed } from './kinds';
import { decodeEntry } from './schema/decode-entry';
import { containsQualified } from './stored-rows';

/** `isMalformed`: the text itself is wrong, not only a value in it. */
export type ReadEntry =
  | { readonly kind: Kind; readonly entry: Entry }
  | { readonly problem: string; readonly isMalformed: boolean };

const NAMELESS = 'failed inserting config entry: object missing primary index';

/** Reads an entry as clients and configuration files have it, and fills in what can be left out. `tenant` is that of the request, if the cluster has tenants. */
export function readEntry(given: object, filterProblem: FilterProblem, tenant?: Tenant): ReadEntry {
  const malformed = (problem: string): ReadEntry => ({ problem, isMalformed: true });
  const { Kind: upper, kind: lower } = given as Record<string, unknown>;
  const name = upper ?? lower;
  if (name === undefined) return malformed('Payload does not contain a kind/Kind key at the top level');
  if (typeof name !== 'string') return malformed('Kind value in payload is not a string');
  const kind = kindNamed(name);
  if (!kind) return malformed(`invalid config entry kind: ${name}`);
  if (containsQualified(encodeJson(given)))
    return malformed('a value must not begin with the control character U+001F');
  const decoded = decodeEntry(kind, given, tenant);
  if (typeof decoded === 'string') return malformed(decoded);
  const entry = kind.normalize?.(decoded) ?? decoded;
  const problem = kind.problemOf(entry, filterProblem, tenant !== undefined);
  if (problem !== undefined) return { problem, isMalformed: false };
  // As a template with an unset variable leaves it.
  return entry.Name === '' ? { problem: NAMELESS, isMalformed: false } : { kind, entry };
}
