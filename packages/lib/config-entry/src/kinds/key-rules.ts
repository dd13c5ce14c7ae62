import { anything, bool, omitEmpty, record, text, type ValueOf } from '@tribune/http-api';
import { firstProblem, head, listOf, meta, metaProblems, type Kind } from '../kind';

const type = record('KeyRulesConfigEntry', {
  ...head,
  Keys: text,
  Schema: omitEmpty(anything),
  NeedsApproval: omitEmpty(bool),
  ...meta,
});
export type KeyRules = ValueOf<typeof type>;

const SCHEMA_BYTES_MAX = 64 * 1024;

/** What must hold for a key, or for all keys of a folder. */
export const keyRules: Kind<KeyRules> = {
  kind: 'key-rules',
  type,
  problemOf: ({ Name, Keys, Schema, NeedsApproval, Meta }) =>
    firstProblem(
      () => (Name === '' ? 'Name is required' : undefined),
      () => (Keys === '' ? 'Keys is required: a key, or a prefix that ends with a slash' : undefined),
      () => (Schema === null && !NeedsApproval ? 'Schema or NeedsApproval is required' : undefined),
      () => (Schema === null ? undefined : schemaProblem(Schema)),
      () => listOf(metaProblems(Meta)),
    ),
};

/** Whether it can be used is found out by the leader. */
function schemaProblem(schema: unknown): string | undefined {
  if (typeof schema !== 'object' || Array.isArray(schema)) return 'Schema must be an object';
  const bytes = Buffer.byteLength(JSON.stringify(schema));
  return bytes > SCHEMA_BYTES_MAX ? `Schema has ${bytes} bytes, at most ${SCHEMA_BYTES_MAX} are allowed` : undefined;
}

/** Whether an entry with these `Keys` is about a key. */
export const concernsKey = (keys: string, key: string): boolean =>
  keys.endsWith('/') ? key.startsWith(keys) : key === keys;
