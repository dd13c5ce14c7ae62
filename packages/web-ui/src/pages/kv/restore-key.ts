import { problemOf } from '../../api/problem';
import { call } from '../../api/request';
import type { Aim, Versioned } from '../../parts/history/restore';
import { PROPOSED } from './entry';
import { lastName } from './kv-place';
import { sideEffects, type Surroundings } from './side-effects';

/** A key whose versions can be restored. A lock does not stop people who know of it. */
export const versioned = (key: string, around: Surroundings): Versioned => ({
  ...{ name: lastName(key), content: 'Value and flags', needsApproval: around.needsApproval },
  restore: (aim) => restore(key, around, aim),
  facts: sideEffects(around, 'write'),
  command: { name: 'kv restore', flags: { locked: around.entry?.Session !== undefined }, args: [key] },
});

/** The write responds only with true or false, so a dry run for the same version tells whether it changes anything. */
async function restore(key: string, { entry }: Surroundings, aim: Aim): Promise<boolean | string> {
  const request = { key, cas: entry?.ModifyIndex ?? 0, locked: entry?.Session !== undefined || undefined, ...aim };
  try {
    const { Changes, Kept } = await call('PUT /v1/kv/{key}', { ...request, 'dry-run': true });
    if (Changes.length + Kept.length > 0) return await call('PUT /v1/kv/{key}', request);
    return `Nothing was written: ${lastName(key)} had the same value and flags then. Locks are not restored`;
  } catch (error) {
    const { code } = problemOf(error);
    if (code === 'proposed') return PROPOSED;
    if (code === 'changed') return false;
    throw error;
  }
}
