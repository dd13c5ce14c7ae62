/**
 * An object belongs to the directory that has applied it first. Another directory can hold the same object, and create it if it is
 * missing, but not change it. It becomes its owner when the first one no longer holds it.
 */
import { may, toRead } from '@tribune/acl';
import { NO_RECORD, RECORD_PREFIX } from '@tribune/model';
import { recordRows } from '@tribune/state-store';
import { displayName } from '@tribune/tenancy';
import type { Claim, Draft } from './draft';
import { described, idText, type ObjectId } from './objects';
import { trustedRecord } from './trusted-record';

/** Returns a claim for each of these objects that another directory lists, and prefers that of an owner. */
export function* claimsOn(draft: Draft, ids: readonly ObjectId[]): Generator<void, ReadonlyMap<string, Claim>> {
  const { tables } = draft.stored;
  const wanted = new Map(ids.map((id) => [idText(id), id]));
  const claims = new Map<string, Claim>();
  // A directory can hold objects of other tenants, so the records of all tenants count.
  for (const row of recordRows(tables)) {
    const recordKey = row.key;
    const record = (recordKey !== draft.recordKey && trustedRecord(draft.stored, row)) || NO_RECORD;
    const borrowed = new Set(record.borrowed.map(idText));
    for (const text of record.managed.map(idText)) {
      const id = wanted.get(text);
      if (id && !claims.get(text)?.isOwner) claims.set(text, { id, recordKey, isOwner: !borrowed.has(text) });
    }
    yield;
  }
  return claims;
}

/** Refuses the changes of objects that belong to other directories. Version 0.3.0 let several own one object, and those still do. */
export function* checkOwners(draft: Draft): Generator<void> {
  const { record, managed, steps } = draft;
  const owned = new Set(record.managed.map(idText));
  for (const id of record.borrowed) owned.delete(idText(id));
  const claims = yield* claimsOn(draft, [...managed.values(), ...draft.changes.map(({ id }) => id)]);
  for (const [text, claim] of claims) {
    if (!claim.isOwner) continue;
    const step = steps.get(text);
    if (step) draft.conflicts.push(claim);
    if (owned.has(text)) continue;
    if (step?.before && step.before !== step.after) draft.refuse(step.place, conflictText(draft, claim));
    else draft.borrowed.set(text, claim.id);
  }
}

function conflictText(draft: Draft, claim: Claim): string {
  const name = directoryOf(draft, claim);
  const owner = name === '' ? 'another directory' : `the directory ${JSON.stringify(name)}`;
  return `conflict: ${described(claim.id)} belongs to ${owner}. To move it, apply it here unchanged, and then remove it there`;
}

/** Returns the name of the directory of a claim, which is empty unless the token may read its record. */
export const directoryOf = ({ surroundings }: Draft, { recordKey }: Claim): string =>
  may(surroundings.grant.authorizer, toRead.key(recordKey)) ? displayName(recordKey).replace(RECORD_PREFIX, '') : '';
