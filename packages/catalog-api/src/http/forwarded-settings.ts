/** These functions keep an agent's settings in effect for the requests that it forwards. */
import { keyLimitHeaders, type KeyLimits } from '@tribune/protocol';
import type { Call } from './call';
import { catalogApiDefaults, type CatalogApiOptions } from './options';

export interface KeyLimitOptions extends Pick<
  CatalogApiOptions,
  'disableKvKeyValidation' | 'disableHttpUnprintableCharFilter'
> {
  readonly limits: Pick<KeyLimits, 'kvMaxValueSize' | 'txnMaxReqLen'>;
}

export const keyLimitsOf = ({ limits, ...options }: KeyLimitOptions): KeyLimits => ({
  kvMaxValueSize: limits.kvMaxValueSize,
  txnMaxReqLen: limits.txnMaxReqLen,
  allowsAnyKey: options.disableKvKeyValidation,
  allowsUnprintable: options.disableHttpUnprintableCharFilter,
});

/** Returns alternating names and values, or undefined unless a limit is more permissive than its default. */
export function forwardedHeaders({ keyLimits: limits }: Call): readonly string[] | undefined {
  const { kvMaxValueSize, txnMaxReqLen } = catalogApiDefaults.limits;
  const isLarger = limits.kvMaxValueSize > kvMaxValueSize || limits.txnMaxReqLen > txnMaxReqLen;
  return isLarger || limits.allowsAnyKey || limits.allowsUnprintable
    ? Object.entries(keyLimitHeaders(limits)).flat()
    : undefined;
}

const CONSISTENCY_PARAMETERS = ['stale', 'max_stale', 'consistent', 'cached', 'leader'];

/** Returns the request target, with `discovery_max_stale` as a parameter if that setting applies. */
export function forwardedTarget({ url, method, reach, query }: Call, maxStaleMs: number): string {
  if (maxStaleMs <= 0 || method !== 'GET' || !reach.isDiscovery) return url;
  if (CONSISTENCY_PARAMETERS.some((name) => query.has(name))) return url;
  return `${url}${url.includes('?') ? '&' : '?'}max_stale=${maxStaleMs}ms`;
}
