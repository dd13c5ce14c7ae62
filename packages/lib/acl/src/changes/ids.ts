import { quoteGo } from '@tribune/http-api';
import { ObjectError } from '../objects/object-error';

const UUID = /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/i;
/** Of built-in objects. */
const RESERVED_PREFIX = '00000000-0000-0000-0000-0000000000';

export const isUuid = (text: string): boolean => UUID.test(text);

/** For the ids that a client chooses for its token. */
export function checkTokenId(field: 'AccessorID' | 'SecretID', id: string): void {
  if (id.startsWith(RESERVED_PREFIX))
    throw new ObjectError(`Invalid Token: ${field} - UUIDs with the prefix ${quoteGo(RESERVED_PREFIX)} are reserved`);
  if (!isUuid(id)) throw new ObjectError(`Invalid Token: ${field} - not a valid UUID`);
}
