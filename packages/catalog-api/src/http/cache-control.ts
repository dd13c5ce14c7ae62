import type { Call } from './call';

/** The value of a directive of `Cache-Control`; undefined if it is absent or no number. */
export function cacheSeconds(call: Call, name: 'max-age' | 'stale-if-error'): number | undefined {
  const seconds = new RegExp(`(?:^|,)\\s*${name}=\\+?(\\d+)`, 'i').exec(call.header('cache-control') ?? '')?.[1];
  return seconds === undefined ? undefined : Number(seconds);
}

/** Returns how old a copy may be that replaces the response of a server. */
export const acceptedAgeS = (call: Call): number =>
  Math.max(cacheSeconds(call, 'max-age') ?? Infinity, cacheSeconds(call, 'stale-if-error') ?? 0);
