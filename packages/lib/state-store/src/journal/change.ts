import type { Delta } from '../view/delta';

/** The tables with rows that users, agents and operators write. */
export type RecordedTable = 'kv' | 'nodes' | 'services' | 'checks' | 'sessions' | 'entries' | 'settings';

/**
 * One changed row as the journal keeps it. `before` is undefined for a new row; for a deletion, `row` is the deleted one, with all
 * its fields.
 */
export type Change = Extract<Delta, { readonly table: RecordedTable }>;
