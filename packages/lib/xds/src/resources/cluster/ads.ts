import type { CommonState } from '@tribune/mesh';
import { milliseconds, type Message } from '../message';

/** Envoy gets the resource on the stream that it has open. */
export function adsSource({ settings }: CommonState): Message {
  const timeout = settings.XdsFetchTimeoutMs;
  return {
    ads: {},
    resourceApiVersion: 'V3',
    initialFetchTimeout: timeout !== null && timeout >= 0 ? milliseconds(timeout) : undefined,
  };
}
