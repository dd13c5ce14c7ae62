import { MapReading } from '@tribune/http-api';
import type { Tenant } from '@tribune/tenancy';
import { listOf, type Entry, type Kind } from '../kind';
import { placedEntry, printedAsGiven } from '../tenancy/qualified-entry';
import { TenantReading } from '../tenancy/tenant-reading';

/** Members of answers that clients send back: they mean nothing in a request. */
const IGNORED = new Set(['kind', 'createindex', 'modifyindex', 'hash']);

/**
 * Reads an entry of a known kind from parsed JSON. A text is the problem, in Consul's words. With the `tenant` of the request, the entry
 * and its references can name tenants, and its names are qualified.
 */
export function decodeEntry<E extends Entry>(kind: Kind<E>, given: unknown, tenant?: Tenant): E | string {
  if (!tenant) return decodedBy(new MapReading(), kind, given);
  const entry = decodedBy(new TenantReading(), kind, given);
  return typeof entry === 'string' ? entry : placedEntry(kind, withFixedName(kind, entry), tenant);
}

/** Checks the form of an entry for a client that does not know whether the cluster has tenants, and returns it for a request. */
export function entryRequest(kind: Kind, given: unknown): Readonly<Record<string, unknown>> | string {
  const entry = decodedBy(new TenantReading(), kind, given);
  return typeof entry === 'string' ? entry : printedAsGiven(kind, entry);
}

/** Clients can leave out the name of a kind that has a single entry. */
const withFixedName = <E extends Entry>(kind: Kind<E>, entry: E): E =>
  entry.Name === '' ? { ...entry, Name: kind.normalize?.(entry).Name ?? '' } : entry;

function decodedBy<E extends Entry>(reading: MapReading, kind: Kind<E>, given: unknown): E | string {
  const entry = kind.type.read(given, reading);
  if (reading.summary !== undefined) return reading.summary;
  const unknown = reading.unknown.filter((key) => !IGNORED.has(key.toLowerCase()));
  const problemOf = reading instanceof TenantReading ? invalidKey : unknownKey;
  return listOf(unknown.map(problemOf)) ?? { ...entry, Kind: kind.kind };
}

const invalidKey = (key: string): string => `invalid config key ${JSON.stringify(key)}`;

const unknownKey = (key: string): string =>
  invalidKey(key) + (key.toLowerCase().endsWith('namespace') ? ', namespaces are a consul enterprise feature' : '');
