import { COMMAND_BYTES_MAX, KV_VALUE_BYTES_MAX, LARGE_COMMAND_BYTES_MAX } from '@tribune/protocol';
import { encodeCommand, type TxnOperation } from '@tribune/state-store';

/** The servers apply a command in one turn of the event loop. */
export const BULK_KEYS_MAX = 16_384;
/** The leader adds the time, the author and the message. */
const STAMP_BYTES = 16_384;
const BYTES_MAX = COMMAND_BYTES_MAX - STAMP_BYTES;
const LARGE_BYTES_MAX = LARGE_COMMAND_BYTES_MAX - STAMP_BYTES;

const sum = (sizes: readonly number[]): number => sizes.reduce((total, size) => total + size, 0);

const valueSizeOf = (one: TxnOperation): number =>
  one.kind === 'kv' && 'value' in one.operation ? one.operation.value.length : 0;

/** Names the limit, such as `16384 keys`, that keeps these writes of keys from being one transaction. */
export function exceededBulkLimit(operations: readonly TxnOperation[]): string | undefined {
  if (operations.length > BULK_KEYS_MAX) return `${BULK_KEYS_MAX} keys`;
  const sizes = operations.map(valueSizeOf);
  // Values that needed a raised limit come on top, so that any single key can be written.
  const bytesMax = Math.min(BYTES_MAX + sum(sizes.filter((size) => size > KV_VALUE_BYTES_MAX)), LARGE_BYTES_MAX);
  const fits = sum(sizes) <= bytesMax && encodeCommand({ type: 'txn', operations }).length <= bytesMax;
  return fits ? undefined : `${Math.floor(bytesMax / 1_024)} KiB`;
}
