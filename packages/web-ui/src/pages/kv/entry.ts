import { conflict, problemOf } from '../../api/problem';
import { call, type AnswerTo, type RowOf } from '../../api/request';
import type { Stored } from './draft';
import { requireName } from './key-name';
import { bytesOf } from './value';

export type Entry = RowOf<'GET /v1/kv/{key}'>;
/** What has changed, and the entry after it unless it was deleted. */
export type KeyHistory = AnswerTo<'GET /v1/kv/{key}', { history: true }>;
export type Version = KeyHistory['Versions'][number];

export const NOT_STORED: Stored = { value: '', flags: '0', index: 0 };

export const storedOf = (entry: Entry | undefined): Stored =>
  entry ? { value: entry.Value ?? '', flags: String(entry.Flags), index: entry.ModifyIndex } : NOT_STORED;

/** Returns no rows where the API responds with 404. */
const orNone = (error: unknown): readonly Entry[] => {
  if (problemOf(error).kind === 'missing') return [];
  throw error;
};

/** The agent of the UI can be a canary, so every read of a value says `stored`. */
export const readEntry = async (key: string): Promise<Entry | undefined> =>
  (await call('GET /v1/kv/{key}', { key, stored: true }).catch(orNone))[0];

export const readEntries = (folder: string): Promise<readonly Entry[]> =>
  call('GET /v1/kv/{key}', { key: folder, recurse: true, stored: true }).catch(orNone);

/** Nothing is overwritten that the user has not seen: `index` is that of the entry on the screen, or 0 for a new key. */
export interface Write extends Stored {
  readonly message?: string;
}

export const PROPOSED = 'Proposed. A second token has to approve the change';

/** For a second token to approve, or for some clients first. */
export const propose = (
  key: string,
  { value, flags, index, message }: Write,
  first: { readonly first?: readonly string[]; readonly for?: string; readonly service?: string } = {},
) =>
  call(
    'PUT /v1/key-change/propose/{key}',
    { key, cas: index, flags: BigInt(flags), message, ...first },
    bytesOf(value),
  );

/** Says why the condition that a key has this index did not hold. */
export const conflictText = (key: string, index: number): string =>
  index === 0 ? `There is already a key ${key}` : `${key} was changed by somebody else. Review it and try again`;

/** If the rules cannot be read, the write tells what the token lacks. */
const needsApproval = (key: string): Promise<boolean> =>
  call('GET /v1/key-rules/{key}', { key }).then(
    ({ NeedsApproval }) => NeedsApproval,
    () => false,
  );

/** Writes a key, or proposes the write if the key needs approval. */
export async function write(key: string, request: Write): Promise<'written' | 'proposed'> {
  requireName(key);
  if (await needsApproval(key)) {
    await propose(key, request);
    return 'proposed';
  }
  const { value, flags, index, message } = request;
  if (await call('PUT /v1/kv/{key}', { key, cas: index, flags: BigInt(flags), message }, bytesOf(value)))
    return 'written';
  throw conflict(conflictText(key, index));
}

export async function deleteKey(key: string, index: number, message: string): Promise<void> {
  if (!(await call('DELETE /v1/kv/{key}', { key, cas: index, message }))) throw conflict(conflictText(key, index));
}
