import type { IncomingHttpHeaders } from 'node:http';
import { COMMAND_BYTES_MAX } from '../api/state';

/** As in Consul, these are settings of the agent that a client asks, so they travel with a forwarded request. */
export interface KeyLimits {
  readonly kvMaxValueSize: number;
  readonly txnMaxReqLen: number;
  readonly allowsAnyKey: boolean;
  readonly allowsUnprintable: boolean;
}

export const KEY_LIMITS_HEADER = 'x-tribune-key-limits';

/** No agent can raise the sizes further. A transaction's JSON is longer than its command, because values are in base64. */
export const LARGEST_SIZES = { kvMaxValueSize: COMMAND_BYTES_MAX, txnMaxReqLen: 2 * COMMAND_BYTES_MAX } as const;

/** `Connection` marks the header as hop-by-hop. An older agent drops that mark, so its clients cannot choose their own limits. */
export function keyLimitHeaders(limits: KeyLimits): Readonly<Record<string, string>> {
  const { kvMaxValueSize, txnMaxReqLen, allowsAnyKey, allowsUnprintable } = limits;
  const numbers = [kvMaxValueSize, txnMaxReqLen, Number(allowsAnyKey), Number(allowsUnprintable)];
  return { connection: KEY_LIMITS_HEADER, [KEY_LIMITS_HEADER]: numbers.join() };
}

/** Returns the limits for a forwarded request: of each one, the more permissive of the agent's and this server's. */
export function forwardedKeyLimits(headers: IncomingHttpHeaders, own: KeyLimits): KeyLimits {
  if (headers.connection !== KEY_LIMITS_HEADER) return own;
  const [value, txn, anyKey, unprintable] = String(headers[KEY_LIMITS_HEADER]).split(',').map(Number);
  return {
    kvMaxValueSize: Math.max(own.kvMaxValueSize, Math.min(value || 0, LARGEST_SIZES.kvMaxValueSize)),
    txnMaxReqLen: Math.max(own.txnMaxReqLen, Math.min(txn || 0, LARGEST_SIZES.txnMaxReqLen)),
    allowsAnyKey: own.allowsAnyKey || anyKey === 1,
    allowsUnprintable: own.allowsUnprintable || unprintable === 1,
  };
}
