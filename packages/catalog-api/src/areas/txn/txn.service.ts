import { Inject, Injectable } from '@nestjs/common';
import { transactionErrors, visibleResults } from '@tribune/acl';
import { answeredHere, LINEARIZABLE, LOCAL, type Caller, type GrantedRead } from '@tribune/pipeline';
import { HttpError, serverError } from '@tribune/platform/http-error';
import type { Topic } from '@tribune/protocol';
import { Writes, type Permits } from '@tribune/replica';
import {
  frozenTables,
  readTxn,
  type Outcome,
  type ReadTables,
  type TxnError,
  type TxnOperation,
  type TxnResult,
} from '@tribune/state-store';
import { PUBLIC } from '../../http/answers/read-access';
import type { Call } from '../../http/call';
import type { QueryRun } from '../../http/queries/query-run';
import { PERMITS } from '../../http/tokens';

type TxnOutcome = Extract<Outcome, { kind: 'txn' }>;

/** Maximum rows in the result of a read-only transaction. */
const RESULT_ROWS_MAX = 65_536;

/** Transactions. Read-only ones need no Raft log entry: they are evaluated on the view after a read fence. */
@Injectable()
export class TxnService {
  constructor(
    private readonly writes: Writes,
    @Inject(PERMITS) private readonly permits: Permits | null,
  ) {}

  read(operations: readonly TxnOperation[], isStale: boolean, run: QueryRun, call: Call): Promise<TxnOutcome> {
    const evaluate = async (tables: ReadTables, { grant }: GrantedRead): Promise<TxnOutcome> => {
      const errors = transactionErrors(grant, operations, tables);
      if (errors.length > 0) return { kind: 'txn', results: [], errors };
      const hasTrees = operations.some((each) => each.kind === 'kv' && each.operation.verb === 'get-tree');
      const outcome = hasTrees
        ? await this.readTrees(frozenTables(tables), operations, run)
        : asTxn(readTxn(tables, operations));
      return { ...outcome, results: visibleResults(grant.authorizer, outcome.results) };
    };
    const query = { topics: topicsOf(operations), crossesTenants: true, access: PUBLIC, evaluate };
    return answeredHere(call.read(query, isStale ? LOCAL : LINEARIZABLE));
  }

  /** Evaluates the operations in time slices on one consistent state: a tree can have many thousand rows. */
  private async readTrees(tables: ReadTables, operations: readonly TxnOperation[], run: QueryRun): Promise<TxnOutcome> {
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
