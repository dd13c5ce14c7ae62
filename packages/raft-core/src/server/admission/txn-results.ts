import { COMMAND_TOO_LARGE, type ProposeResult } from '@tribune/protocol';
import { wouldOmitResults, WRITE_RESULTS, type ReadTables } from '@tribune/state-store';
import { refused, type Write } from './write';

/** Every verb that returns a value begins like this, so most transactions need no decoding here. */
const READ_VERB = Buffer.from('get');

const TOO_LARGE = refused(
  `${COMMAND_TOO_LARGE}: its results would exceed ${WRITE_RESULTS.rowsMax} rows or ${WRITE_RESULTS.bytesMax} bytes. ` +
    'Nothing was applied. Read the keys in a transaction without writes',
  false,
);

/** Refuses a transaction whose results could not be returned. Once it is in the log, every server must apply it. */
export function largeResultsRefusal(write: Write, tables: ReadTables): ProposeResult | undefined {
  const { buffer, byteOffset, length } = write.bytes;
  if (write.kind !== 'txn' || !Buffer.from(buffer, byteOffset, length).includes(READ_VERB)) return undefined;
  const { command } = write;
  return command.type === 'txn' && wouldOmitResults(tables, command.operations) ? TOO_LARGE : undefined;
}
