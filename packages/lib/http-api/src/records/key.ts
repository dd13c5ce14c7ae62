import { schema } from '../description/json-schema';
import { localText, tenantFields } from '../tenancy/fields';
import { as, index, omitEmpty, record, scalar, text, uint64, type Type } from '../type';

/** Bytes as base64; null for none. */
const base64: Type<string | null, string | null> = scalar('[]uint8', null, {
  schema: schema.nullable(schema.bytes),
  exact: (given) => (typeof given === 'string' ? given : undefined),
});

/** Servers have the value as bytes. */
export const keyFields = {
  LockIndex: as('lockIndex', index),
  Key: as('key', localText),
  Flags: as('flags', uint64),
  Value: as('value', base64),
  Session: as('session', omitEmpty(text)),
  ...tenantFields('key'),
  CreateIndex: as('createIndex', index),
  ModifyIndex: as('modifyIndex', index),
};

/** A key with its value. */
export const keyRecord = record('DirEntry', keyFields, { documented: { title: 'KVPair' } });
