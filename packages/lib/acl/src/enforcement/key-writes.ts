import type { KvOperation } from '@tribune/state-store';
import { denied } from '../access-error';
import { enforce, type Grant } from '../grant';
import { toWrite } from './requirement';

/** A tree can only be deleted if every key in it can: no rule below the prefix may forbid it. */
export function enforceKeyWrite(grant: Grant, { verb, key }: Pick<KvOperation, 'verb' | 'key'>): void {
  if (verb !== 'delete-tree') enforce(grant, toWrite.key(key));
  else if (!grant.authorizer.allowsKeyTree(key)) throw denied(grant, toWrite.key(key), { isPrefix: true });
}
