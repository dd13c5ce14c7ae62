import { conflict, problemOf } from '../../api/problem';
import { call, type AnswerTo, type RowOf } from '../../api/request';
import { tenantMembers } from '../../api/tenancy';
import type { Stored } from './draft';
import { base64Of } from './value';

export type Entry = RowOf<'GET /v1/kv/{key}'>;
/** What has changed, and the entry after it unless it was deleted. */
export type KeyHistory = AnswerTo<'GET /v1/kv/{key}', { history: true }>;
export type Version = KeyHistory['Versions'][number];

export const NOT_STORED: Stored = { value: '', flags: '0', index: 0 };

export const storedOf = (entry: Entry | undefined): Stored =>
  entry ? { value: entry.Value ?? '', flags: String(entry.Flags), index: entry.ModifyIndex } : NOT_STORED;

export async function readEntry(key: string): Promise<Entry | undefined> {
  try {
    const [entry] = await call('GET /v1/kv/{key}', { key });
    return entry;
  } catch (error) {
    if (problemOf(error).kind === 'missing') return undefined;
    throw error;
  }
}

/** Nothing is overwritten that the user has not seen: `index` is that of the entry which he knows, or 0 for a new key. */
export interface Write {
  readonly value: Uint8Array;
  readonly flags: string;
  readonly index: number;
  readonly message?: string;
}

/** False if the key was changed meanwhile. */
export const tryWrite = (key: string, { value, flags, index, message }: Write): Promise<boolean> =>
  call('PUT /v1/kv/{key}', { key, cas: index, flags: BigInt(flags), message }, value);

export const PROPOSED = 'A second token has to approve the change';

/** For a second token to approve, or for some clients first. */
export const propose = (
  key: string,
  { value, flags, index, message }: Write,
  first: { readonly first?: readonly string[]; readonly for?: string; readonly service?: string } = {},
) => call('PUT /v1/key-change/propose/{key}', { key, cas: index, flags: BigInt(flags), message, ...first }, value);

export async function write(key: string, request: Write): Promise<void> {
  if (await tryWrite(key, request)) return;
  throw conflict(
    request.index === 0
      ? `There is already a key ${key}`
      : `${key} was changed by somebody else. Review it and try again`,
  );
}

export async function deleteKey(key: string, index: number, message: string): Promise<void> {
  if (await call('DELETE /v1/kv/{key}', { key, cas: index, message })) return;
  throw conflict(`${key} was changed by somebody else. Review it and try again`);
}

/** In one transaction, so that the key is never there twice or not at all. */
export async function renameKey(
  from: string,
  to: string,
  { value, flags, index }: Write,
  message: string,
): Promise<void> {
  const created = { Verb: 'cas', Key: to, Value: base64Of(value), Index: 0, ...tenantMembers() };
  const deleted = { Verb: 'delete-cas', Key: from, Index: index, ...tenantMembers() };
  // Flags have 64 bits, and JavaScript would round them.
  const body = `[{"KV":{"Flags":${flags},${JSON.stringify(created).slice(1)}},{"KV":${JSON.stringify(deleted)}}]`;
  try {
    await call('PUT /v1/txn', { message }, body);
  } catch (error) {
    if (problemOf(error).kind !== 'conflict') throw error;
    throw conflict(`There is already a key ${to}, or ${from} has changed meanwhile`);
  }
}
