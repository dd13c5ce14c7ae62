import { owner } from '../records/acl';
import { record, text, uint64 } from '../type';

/** A key of a directory. Its value is in base64. */
export const declaredKey = record('DeclaredKey', { Key: text, Value: text, Flags: uint64, ...owner });
