import { Injectable } from '@nestjs/common';
import { enforceKeyWrite } from '@tribune/acl';
import { quoteGo } from '@tribune/http-api';
import type { Caller } from '@tribune/pipeline';
import { HttpError } from '@tribune/platform/http-error';
import { Fence, Writes } from '@tribune/replica';
import { inTenant, kvList, type Command, type ReadTables } from '@tribune/state-store';
import type { KvEntry } from '@tribune/model';
import { tenantOf, type StoredName } from '@tribune/tenancy';
import { keyTopics } from '../../../core/watch/projections/keys';
import { exceededBulkLimit } from './bulk-limits';
import { operationCodeOf } from './operation-code';

/** `DELETE ?recurse&unchanged-since=`: deletes the keys below a prefix only in the versions that the caller has seen. */
@Injectable()
export class TreeDeletion {
  constructor(
    private readonly fence: Fence,
    private readonly writes: Writes,
  ) {}

  /** False if a key was written after that index. One that is created during the deletion stays. */
  async run(prefix: StoredName, unchangedSince: number, caller: Caller): Promise<boolean> {
    enforceKeyWrite(await caller.grant(), { verb: 'delete-tree', key: prefix });
    const below = (tables: ReadTables): readonly KvEntry[] => kvList(inTenant(tables, tenantOf(prefix)), prefix).value;
    const { value: entries } = await this.fence.read(keyTopics(prefix), false, below);
    if (entries.some(({ modifyIndex }) => modifyIndex > unchangedSince)) return false;
    if (entries.length === 0) return true;
    const { outcome } = await this.writes.commit(commandFor(prefix, entries), caller);
    const errors = outcome.kind === 'txn' ? outcome.errors : [];
    const refusal = errors.find((error) => operationCodeOf(error) !== 'changed');
    if (refusal) throw new HttpError(400, refusal.what, { errorCode: operationCodeOf(refusal) });
    return errors.length === 0;
  }
}

function commandFor(prefix: StoredName, entries: readonly KvEntry[]): Command {
  const operations = entries.map(
    ({ key, modifyIndex: index }) => ({ kind: 'kv', operation: { verb: 'delete-cas', key, index } }) as const,
  );
  if (exceededBulkLimit(operations)) throw tooLarge(prefix, entries.length);
  return { type: 'txn', operations };
}

const tooLarge = (prefix: string, count: number): HttpError =>
  new HttpError(
    413,
    `The ${count} keys below ${quoteGo(prefix)} are more than one transaction can check. Delete parts of them, or use 'tribune kv delete -recurse', which does not check for changes.`,
  );
