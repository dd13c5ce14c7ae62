import { Inject, Injectable } from '@nestjs/common';
import { may, toList, type Authorizer } from '@tribune/acl';
import { encodeString } from '@tribune/http-api';
import type { KvEntry } from '@tribune/model';
import type { Clock } from '@tribune/platform';
import { Writes, type Requester } from '@tribune/replica';
import { kvKeys, kvList, spansNamespaces, type Indexed, type KvOperation, type ReadTables } from '@tribune/state-store';
import { localName, qualifyLike, type StoredName } from '@tribune/tenancy';
import type { Evaluated } from '../../answers/content';
import { EncodedRuns, type RowTraits } from '../../answers/encoded-runs';
import { CLOCK } from '../../../wiring/tokens';
import { encodeKvEntry, kvEntryJson } from './kv.json';

/** Headers of `?raw`: browsers must not execute the value. */
const RAW_HEADERS: readonly string[] = [
  'Content-Type',
  'text/plain; charset=utf-8',
  'X-Content-Type-Options',
  'nosniff',
  'Content-Security-Policy',
  'sandbox',
];

export const asEntry = ({ index, watch, value }: Indexed<KvEntry | undefined>, hasTenants: boolean): Evaluated => ({
  index,
  watch,
  content: value ? { kind: 'json', value: [kvEntryJson(value, hasTenants)] } : NOT_FOUND,
});

export const asRaw = ({ index, watch, value }: Indexed<KvEntry | undefined>): Evaluated => ({
  index,
  watch,
  content: value ? { kind: 'raw', bytes: bytesOf(value), headers: RAW_HEADERS } : NOT_FOUND,
});

/** The keys of one transaction have the same index, and many keys have the same ending, but few have both. */
const ENTRIES: RowTraits<KvEntry> = {
  hashOf: ({ key, createIndex }) => createIndex + 10 * key.charCodeAt(key.length - 2) + key.charCodeAt(key.length - 1),
  bytesOf: ({ key, value }) => key.length + value.length,
};

/** Queries and writes of the key-value store. */
@Injectable()
export class KvService {
  private readonly runs: EncodedRuns<KvEntry>;

  constructor(
    private readonly writes: Writes,
    @Inject(CLOCK) clock: Clock,
  ) {
    this.runs = new EncodedRuns(ENTRIES, clock);
  }

  list(tables: ReadTables, prefix: StoredName, rules: Authorizer, hasTenants: boolean): Evaluated {
    const { index, watch, value: all } = kvList(tables, prefix);
    const value = spansNamespaces(prefix) ? all.filter(({ key }) => mayList(rules, prefix, key)) : all;
    const encode = (entry: KvEntry, isIndented: boolean): string => encodeKvEntry(entry, isIndented, hasTenants);
    const reuses = { runs: this.runs, form: String(hasTenants) };
    const content = value.length > 0 ? ({ kind: 'list', rows: value, encode, reuses } as const) : NOT_FOUND;
    return { index, watch, content };
  }

  /** Without any key: `[]` for the empty prefix, otherwise 404. */
  keys(tables: ReadTables, prefix: StoredName, separator: string, rules: Authorizer, hasTenants: boolean): Evaluated {
    const { index, watch, value: all } = kvKeys(tables, prefix, separator);
    const value = hasTenants ? localKeys(all, prefix, rules) : all;
    if (value.length === 0 && localName(prefix) !== '') return { index, watch, content: NOT_FOUND };
    return { index, watch, content: { kind: 'list', rows: value, encode: encodeString } };
  }

  write(operation: KvOperation, by: Requester): Promise<boolean> {
    return this.writes.ask({ type: 'kv', operation }, by);
  }
}

const NOT_FOUND = { kind: 'notFound' } as const;

/** Whether the token may list the prefix in the namespace of this key. */
export const mayList = (rules: Authorizer, prefix: string, key: StoredName): boolean =>
  may(rules, toList.keys(qualifyLike(key, localName(prefix))));

/** A list of names cannot tell namespaces apart, so a key that several of them have is in it once. */
const localKeys = (keys: readonly StoredName[], prefix: StoredName, rules: Authorizer): readonly string[] =>
  spansNamespaces(prefix)
    ? [...new Set(keys.filter((key) => mayList(rules, prefix, key)).map(localName))]
    : keys.map(localName);

function bytesOf(entry: KvEntry): Buffer {
  return Buffer.from(entry.value.buffer, entry.value.byteOffset, entry.value.byteLength);
}
