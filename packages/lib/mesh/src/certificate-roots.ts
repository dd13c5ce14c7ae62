import type { CertificateRoot } from '@tribune/model';
import type { EntryRow } from '@tribune/state-store';

/** For a moment after another root has become the active one, the one before it is still marked. */
export const activeRoot = (rows: readonly EntryRow[]): CertificateRoot | undefined =>
  rows
    .toSorted((a, b) => b.createIndex - a.createIndex)
    .map(certificateRootOf)
    .find(({ isActive }) => isActive);

export const certificateRootOf = (row: EntryRow): CertificateRoot => JSON.parse(row.value) as CertificateRoot;
