import { COMMAND_TOO_LARGE, type ProposeResult } from '@tribune/protocol';
import {
  forecastTxn,
  limitedResults,
  WRITE_RESULTS,
  type Outcome,
  type ReadTables,
  type TxnOutcome,
} from '@tribune/state-store';
import type { RequestAccess } from '../request-access';
import { refused, type Write } from './write';

/** Every verb that returns a value begins like this, so most transactions need no decoding here. */
const READ_VERB = Buffer.from('get');

const TOO_LARGE = refused(
  `${COMMAND_TOO_LARGE}: its results would exceed ${WRITE_RESULTS.rowsMax} rows or ${WRITE_RESULTS.bytesMax} bytes. ` +
    'Nothing was applied. Read the keys in a transaction without writes',
  false,
);

/** Refuses a transaction whose results could not be returned. Once it is in the log, every server must apply it. */
export function largeResultsRefusal(
  write: Write,
  tables: ReadTables,
  access: RequestAccess,
): ProposeResult | undefined {
  const { buffer, byteOffset, length } = write.bytes;
  if (write.kind !== 'txn' || !Buffer.from(buffer, byteOffset, length).includes(READ_VERB)) return undefined;
  const { command } = write;
  const outcome = command.type === 'txn' ? forecastTxn(tables, command.operations) : undefined;
  return outcome && !returnedResults(outcome, write, access) ? TOO_LARGE : undefined;
}

/** Returns the outcome that the sender of a write gets. */
export const returnedOutcome = (outcome: Outcome, write: Write, access: RequestAccess): Outcome =>
  outcome.kind === 'txn' ? { ...outcome, results: returnedResults(outcome, write, access) } : outcome;

/** Hidden keys do not count, because a refusal would tell their size. */
const returnedResults = ({ results }: TxnOutcome, { by }: Write, access: RequestAccess): TxnOutcome['results'] =>
  limitedResults(results && access.visible(by.token ?? '', results), WRITE_RESULTS);
