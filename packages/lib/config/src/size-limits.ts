import { LARGEST_SIZES } from '@tribune/model';
import type { DecodedAgent } from './schema/agent-fields';

type Limits = DecodedAgent['limits'];

const LARGEST = [
  ['kv_max_value_size', LARGEST_SIZES.kvMaxValueSize],
  ['txn_max_req_len', LARGEST_SIZES.txnMaxReqLen],
] as const;

/** Returns the limits that are in force. */
export const sizeLimitsOf = (limits: Limits): Readonly<Record<keyof typeof LARGEST_SIZES, number>> => ({
  kvMaxValueSize: Math.min(limits.kv_max_value_size, LARGEST_SIZES.kvMaxValueSize),
  txnMaxReqLen: Math.min(limits.txn_max_req_len, LARGEST_SIZES.txnMaxReqLen),
});

/** `validate` refuses these settings. An agent only warns, because earlier releases started with them. */
export const sizeLimitProblems = (limits: Limits): readonly { readonly key: string; readonly message: string }[] =>
  LARGEST.filter(([name, largest]) => limits[name] > largest).map(([name, largest]) => ({
    key: `limits.${name}`,
    message: `must be at most ${largest} (${largest >> 20} MiB), because larger writes are refused`,
  }));
