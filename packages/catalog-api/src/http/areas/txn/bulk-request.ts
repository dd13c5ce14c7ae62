import { toWrite } from '@tribune/acl';
import { badRequest, HttpError } from '@tribune/platform/http-error';
import type { TxnOperation } from '@tribune/state-store';
import type { Call } from '../../call';
import { exceededBulkLimit } from '../kv/bulk-limits';
import { tenantOfRequest } from './txn-tenants';

const VERBS: ReadonlySet<string> = new Set(['set', 'cas', 'delete', 'delete-cas']);
/** Holds the largest transaction as JSON, unless its values need a raised limit. */
const BODY_BYTES = 3 << 20;

export const isBulk = ({ query }: Call): boolean => query.has('bulk');

/** Returns the limit of the body of `PUT /v1/txn?bulk`. Decoding one is costly, so it refuses a token that may write no key. */
export async function bulkBytesMax(call: Call): Promise<number> {
  const tenant = call.tenantWith(tenantOfRequest(call));
  const { authorizer } = await call.caller.grant();
  if (!authorizer.allowsAny('key', 'write', tenant)) await call.caller.require(toWrite.key(call.qualify('', tenant)));
  return BODY_BYTES + 2 * call.keyLimits.kvMaxValueSize;
}

/** Throws unless the operations only write single keys, and fit into one command. */
export function checkBulk(operations: readonly TxnOperation[]): void {
  if (!operations.every((one) => one.kind === 'kv' && VERBS.has(one.operation.verb)))
    throw badRequest(`With bulk, a transaction has only these operations on keys: ${[...VERBS].join(', ')}`);
  const limit = exceededBulkLimit(operations);
  if (limit)
    throw new HttpError(413, `The ${operations.length} keys are more than one transaction can write (${limit})`);
}
