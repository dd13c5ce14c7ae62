import type { IncomingHttpHeaders } from 'node:http';
import { LARGEST_SIZES } from '@tribune/model';
import { KV_VALUE_BYTES_MAX } from '../api/kv';

/** As in Consul, these are settings of the agent that a client asks, so they travel with a forwarded request. */
export interface KeyLimits {
  readonly kvMaxValueSize: number;
  readonly txnMaxReqLen: number;
  readonly allowsAnyKey: boolean;
  readonly allowsUnprintable: boolean;
}

export const KEY_LIMITS_HEADER = 'x-tribune-key-limits';

/** `Connection` marks the header as hop-by-hop. An agent that forwards a request drops that mark, so its clients cannot choose their own limits. */
export function keyLimitHeaders(limits: KeyLimits): Readonly<Record<string, string>> {
  const { kvMaxValueSize, txnMaxReqLen, allowsAnyKey, allowsUnprintable } = limits;
  const numbers = [kvMaxValueSize, txnMaxReqLen, Number(allowsAnyKey), Number(allowsUnprintable)];
  return { connection: KEY_LIMITS_HEADER, [KEY_LIMITS_HEADER]: numbers.join() };
}

/** Whether a server assumes these limits for a forwarded request without the header. */
export const areDefaultKeyLimits = (limits: KeyLimits): boolean =>
  limits.kvMaxValueSize === KV_VALUE_BYTES_MAX &&
  limits.txnMaxReqLen === KV_VALUE_BYTES_MAX &&
  !limits.allowsAnyKey &&
  !limits.allowsUnprintable;

/**
 * Returns the limit of a value that passes an agent and a server. A limit that was lowered on either holds, and otherwise the
 * higher one does, so that it need only be raised where the large values are written.
 */
function valueLimitOf(agent: number, server: number): number {
  const lower = Math.min(agent, server);
  return lower < KV_VALUE_BYTES_MAX ? lower : Math.max(server, Math.min(agent, LARGEST_SIZES.kvMaxValueSize));
}

/** Returns the limits of a request that an agent has forwarded with these. A key is accepted if the agent or this server accepts it. */
export function jointKeyLimits(agent: Partial<KeyLimits>, own: KeyLimits): KeyLimits {
  const [value, txn] = [agent.kvMaxValueSize, agent.txnMaxReqLen].map((size = 0) =>
    size > 0 ? size : KV_VALUE_BYTES_MAX,
  );
  return {
    kvMaxValueSize: valueLimitOf(value!, own.kvMaxValueSize),
    txnMaxReqLen:
      txn! < KV_VALUE_BYTES_MAX ? txn! : Math.max(own.txnMaxReqLen, Math.min(txn!, LARGEST_SIZES.txnMaxReqLen)),
    allowsAnyKey: own.allowsAnyKey || agent.allowsAnyKey === true,
    allowsUnprintable: own.allowsUnprintable || agent.allowsUnprintable === true,
  };
}

export function forwardedKeyLimits(headers: IncomingHttpHeaders, own: KeyLimits): KeyLimits {
  const given = headers.connection === KEY_LIMITS_HEADER ? String(headers[KEY_LIMITS_HEADER]).split(',') : [];
  const [kvMaxValueSize, txnMaxReqLen, anyKey, unprintable] = given.map(Number);
  return jointKeyLimits(
    { kvMaxValueSize, txnMaxReqLen, allowsAnyKey: anyKey === 1, allowsUnprintable: unprintable === 1 },
    own,
  );
}
