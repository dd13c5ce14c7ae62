import { Inject, Injectable } from '@nestjs/common';
import { LINEARIZABLE, LOCAL, type Caller, type Forward, type GrantedRead } from '@tribune/pipeline';
import { HttpError, serverError } from '@tribune/platform/http-error';
import type { Topic } from '@tribune/protocol';
import { Writes, type Permits } from '@tribune/replica';
import {
  frozenTables,
  readTxn,
  TXN_ROWS_MAX,
  type Outcome,
  type ReadTables,
  type TxnError,
  type TxnOperation,
  type TxnOutcome,
  type TxnResult,
} from '@tribune/state-store';
import { PUBLIC } from '../../../core/calls/read-access';
import type { Call } from '../../call';
import type { QueryRun } from '../../../core/queries/query-run';
import { PERMITS } from '../../../wiring/tokens';
import {
  appliedWithoutResults,
  deniedRead,
  READ_TOO_LARGE,
  resultsOfRead,
  resultsOfWrite,
  type WholeOutcome,
} from '../../../core/kv/txn-results';

/** Transactions. Read-only ones need no Raft log entry: they are evaluated on the view after a read fence. */
@Injectable()
export class TxnService {
  constructor(
    private readonly writes: Writes,
    @Inject(PERMITS) private readonly permits: Permits | null,
  ) {}

  async read(
    operations: readonly TxnOperation[],
    isStale: boolean,
    run: QueryRun,
    call: Call,
  ): Promise<WholeOutcome | Forward> {
    const evaluate = async (tables: ReadTables, { grant }: GrantedRead): Promise<WholeOutcome> => {
      const denied = deniedRead(grant, operations, tables);
      if (denied) return denied;
      const hasTrees = operations.some((each) => each.kind === 'kv' && each.operation.verb === 'get-tree');
      const outcome = hasTrees
        ? await this.readTrees(frozenTables(tables), operations, run)
        : readTxn(tables, operations);
      return { ...outcome, results: whole(resultsOfRead(outcome, grant, run.resources.limits.replyBytesMax)) };
    };
    const query = { topics: topicsOf(operations), crossesTenants: true, access: PUBLIC, evaluate };
    return call.read(query, isStale ? LOCAL : LINEARIZABLE) as Promise<WholeOutcome | Forward>;
  }

  /** Evaluates the operations in time slices on one consistent state: a tree can have many thousand rows. */
  private async readTrees(
    tables: ReadTables,
    operations: readonly TxnOperation[],
    run: QueryRun,
  ): Promise<WholeOutcome> {
    const results: TxnResult[] = [];
    const errors: TxnError[] = [];
    await run.each(operations, (operation, opIndex) => {
      const one = readTxn(tables, [operation]);
      for (const { what } of one.errors) errors.push({ opIndex, what });
      for (const result of whole(one.results)) results.push(result);
      if (results.length > TXN_ROWS_MAX) throw new HttpError(413, READ_TOO_LARGE);
    });
    return { kind: 'txn', results: errors.length > 0 ? [] : results, errors };
  }

  /** It also makes the response, because no failure after the commit may look like a refusal. */
  async write<Response>(
    operations: readonly TxnOperation[],
    caller: Caller,
    respond: (outcome: WholeOutcome) => Promise<Response>,
  ): Promise<Response> {
    const outcome = asTxn(await this.writes.propose({ type: 'txn', operations }, caller));
    if (outcome.errors.length > 0) return respond({ ...outcome, results: [] });
    try {
      // The leader has filtered the results. A client agent's copy of the token can be out of date, and would hide too much.
      return await respond({ ...outcome, results: await resultsOfWrite(outcome, this.permits ? undefined : caller) });
    } catch (error) {
      throw serverError(appliedWithoutResults(error));
    }
  }

  /** The leader does not send the results of many thousand operations. */
  async writeWithoutResults(operations: readonly TxnOperation[], caller: Caller): Promise<WholeOutcome> {
    return { ...asTxn(await this.writes.propose({ type: 'txn', operations }, caller)), results: [] };
  }
}

function whole(results: TxnOutcome['results']): readonly TxnResult[] {
  if (!results) throw new HttpError(413, READ_TOO_LARGE);
  return results;
}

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
