import { conflict, problemOf, type Problem } from '../../api/problem';
import { call, type AnswerTo } from '../../api/request';
import { tenantMembers } from '../../api/tenancy';
import { counted } from '../../parts/number';
import type { Stored } from './draft';
import { conflictText } from './entry';

/** Writes a key if it still has this index. Without `after`, it deletes the key. */
export interface KeyOperation {
  readonly key: string;
  readonly index: number;
  readonly after?: Pick<Stored, 'value' | 'flags'>;
}

/** Applies all operations, or none. The error says why the first one was refused. */
export async function transact(operations: readonly KeyOperation[], message: string): Promise<void> {
  try {
    await call('PUT /v1/txn', { message, bulk: true }, `[${operations.map(operationText).join()}]`);
  } catch (error) {
    const problem = problemOf(error);
    throw problem.kind === 'conflict' ? conflict(refusalText(problem, operations)) : error;
  }
}

function operationText({ key, index, after }: KeyOperation): string {
  const members = { Verb: after ? 'cas' : 'delete-cas', Key: key, Value: after?.value, Index: index };
  // Flags have 64 bits, and JavaScript would round them.
  return `{"KV":{"Flags":${BigInt(after?.flags ?? 0)},${JSON.stringify({ ...members, ...tenantMembers() }).slice(1)}}`;
}

/** The body lists the failed operations, and the code has one reason for each. */
function refusalText({ code, message }: Problem, operations: readonly KeyOperation[]): string {
  const errors = (JSON.parse(message) as AnswerTo<'PUT /v1/txn'>).Errors ?? [];
  const { OpIndex, What } = errors[0]!;
  const { key, index } = operations[OpIndex]!;
  const reasons: Readonly<Record<string, string>> = {
    changed: conflictText(key, index),
    'needs-approval': `${key} changes only with the approval of a second token. Propose that on the key's own page`,
  };
  const reason = reasons[code?.split(',')[0] ?? ''] ?? What;
  return errors.length === 1 ? reason : `${reason}. The server also refused ${counted(errors.length - 1, 'other key')}`;
}
