import { compareUtf8 } from '@tribune/http-api';

/** Sorted by name without regard to case, as in Consul. */
export const byName = <Row>(rows: readonly Row[], nameOf: (row: Row) => string): readonly Row[] =>
  rows
    .map((row) => [nameOf(row).toLowerCase(), row] as const)
    .sort(([a], [b]) => compareUtf8(a, b))
    .map(([, row]) => row);
