import { unscoped } from '@tribune/tenancy';

/**
 * Created by the leader once every server knows what it means. From then on, writing an entry replaces those of its kind whose
 * names differ only in letter case, and commands find it by any spelling.
 */
export const ANY_CASE = { kind: 'config-entry-names', name: unscoped('any-case') } as const;

/** What must hold for keys. */
export const KEY_RULES = 'key-rules';
