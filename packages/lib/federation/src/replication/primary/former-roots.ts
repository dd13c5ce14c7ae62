import { formatTime } from '@tribune/http-api';
import type { CertificateRoot } from '@tribune/model';
import type { Command, EntryRow } from '@tribune/state-store';

/**
 * Roots that only this datacenter has: its own, from before it got a primary, and those of a primary that was replaced. They are
 * trusted until the last certificate from them has expired, and then deleted.
 */
export function formerRootCommands(
  rows: readonly EntryRow[],
  { nowMs, leafTtlMs }: { readonly nowMs: number; readonly leafTtlMs: number },
): readonly Command[] {
  return rows.flatMap(({ kind, name, value, modifyIndex }): Command[] => {
    const root = JSON.parse(value) as CertificateRoot;
    // The primary deletes its own.
    if (root.isActive || root.rotatedOutAt !== undefined) return [];
    if (root.formerSince === undefined) {
      const marked = JSON.stringify({ ...root, formerSince: formatTime(nowMs) });
      return [{ type: 'entry-set', kind, name, value: marked, cas: modifyIndex }];
    }
    return nowMs < deletionMsOf(root, leafTtlMs) ? [] : [{ type: 'entry-delete', kind, name, cas: modifyIndex }];
  });
}

/** Returns when such a root is deleted, and `Infinity` for every other root. */
export function deletionMsOf({ isActive, rotatedOutAt, formerSince }: CertificateRoot, leafTtlMs: number): number {
  if (isActive || rotatedOutAt !== undefined || formerSince === undefined) return Infinity;
  return Date.parse(formerSince) + 2 * leafTtlMs + 1;
}
