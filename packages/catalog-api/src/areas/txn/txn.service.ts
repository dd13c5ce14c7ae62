import { Inject, Injectable } from '@nestjs/common';
import { transactionErrors, visibleResults } from '@tribune/acl';
import type { Caller } from '@tribune/pipeline';
import { HttpError, serverError } from '@tribune/platform/http-error';
import type { Topic } from '@tribune/protocol';
import { Fence, Writes, type Permits } from '@tribune/replica';
import {
  frozenTables,
  readTxn,
  type Outcome,
  type TxnError,
  type TxnOperation,
  type TxnResult,
  type View,
} from '@tribune/state-store';
import type { QueryRun } from '../../http/queries/query-run';
import { PERMITS, VIEW } from '../../http/tokens';

type TxnOutcome = Extract<Outcome, { kind: 'txn' }>;

/** Maximum rows in the result of a read-only transaction. */
const RESULT_ROWS_MAX = 65_536;

/** Transactions. Read-only ones need no Raft log entry: they are evaluated on the view after a read fence. */
@Injectable()
export class TxnService {
  constructor(
    @Inject(VIEW) private readonly view: View,
    private readonly fence: Fence,
    private readonly writes: Writes,
    @Inject(PERMITS) private readonly permits: Permits | null,
  ) {}

  async read(
    operations: readonly TxnOperation[],
    isStale: boolean,
    run: QueryRun,
    caller: Caller,
  ): Promise<TxnOutcome> {
    return this.view.withTopics(topicsOf(operations), async () => {
      if (!isStale) await this.fence.pass();
      const grant = await caller.grant();
      const errors = transactionErrors(grant, operations, this.view.tables);
      if (errors.length > 0) return { kind: 'txn', results: [], errors };
      const outcome = await this.evaluate(operations, run);
      return { ...outcome, results: visibleResults(grant.authorizer, outcome.results) };
    });
  }

  private evaluate(operations: readonly TxnOperation[], run: QueryRun): TxnOutcome | Promise<TxnOutcome> {
    const hasTrees = operations.some((each) => each.kind === 'kv' && each.operation.verb === 'get-tree');
    return hasTrees ? this.readTrees(operations, run) : asTxn(readTxn(this.view.tables, operations));
  }

  /** Evaluates the operations in time slices on one consistent state: a tree can have many thousand rows. */
  private async readTrees(operations: readonly TxnOperation[], run: QueryRun): Promise<TxnOutcome> {
    const tables = frozenTables(this.view.tables);
    const limits = { rowsMax: RESULT_ROWS_MAX, bytesMax: run.resources.limits.replyBytesMax };
    const results: TxnResult[] = [];
    const errors: TxnError[] = [];
    await run.each(operations, (operation, opIndex) => {
      const one = asTxn(readTxn(tables, [operation], limits));
      for (const { what } of one.errors) errors.push({ opIndex, what });
      for (const result of one.results) results.push(result);
      if (one.isOversized || results.length > limits.rowsMax) throw oversized('Read fewer keys at a time.');
    });
    return { kind: 'txn', results: errors.length > 0 ? [] : results, errors };
  }

  async write(operations: readonly TxnOperation[], caller: Caller): Promise<TxnOutcome> {
    const outcome = asTxn(await this.writes.propose({ type: 'txn', operations }, caller));
    if (outcome.isOversized) throw oversized('Its writes were applied; read the keys in separate requests.');
    // The leader has filtered the results. A client agent's copy of the token can be out of date, and would hide too much.
    if (this.permits) return outcome;
    const { authorizer } = await caller.grant();
    return { ...outcome, results: visibleResults(authorizer, outcome.results) };
  }
}

const oversized = (advice: string): HttpError =>
  new HttpError(413, `The result of the transaction is too large. ${advice}`);

/** Topics that the operations read. */
function topicsOf(operations: readonly TxnOperation[]): readonly Topic[] {
  return operations.map((operation): Topic => {
    if (operation.kind === 'kv') return { kind: 'kvPrefix', prefix: operation.operation.key };
    return operation.kind === 'session' ? { kind: 'sessions' } : { kind: 'catalog' };
  });
}

function asTxn(outcome: Outcome): TxnOutcome {
  if (outcome.kind === 'txn') return outcome;
  throw serverError(outcome.kind === 'error' ? outcome.message : 'unexpected result type for a transaction');
}
