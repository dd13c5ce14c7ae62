import type { Route } from '@tribune/config-entry';
import { extension, type Message } from '../message';

type Destination = NonNullable<Route['Destination']>;

/** Undefined when failed requests are not repeated. */
export function retryPolicy(destination: Destination, hasFailover: boolean): Message | undefined {
  const { NumRetries, RetryOn, RetryOnConnectFailure, RetryOnStatusCodes } = destination;
  const codes = RetryOnStatusCodes?.length ? RetryOnStatusCodes : undefined;
  const reasons = new Set(RetryOn ?? []);
  if (RetryOnConnectFailure) reasons.add('connect-failure');
  if (codes) reasons.add('retriable-status-codes');
  if (NumRetries === 0 && reasons.size === 0) return undefined;
  return {
    retryOn: reasons.size > 0 ? [...reasons].join(',') : undefined,
    numRetries: NumRetries || undefined,
    retriableStatusCodes: codes,
    retryPriority: hasFailover ? NEXT_TARGET : undefined,
  };
}

/** A repeated request goes to the next target of a failover. */
const NEXT_TARGET = extension(
  'envoy.retry_priorities.previous_priorities',
  'envoy.extensions.retry.priority.previous_priorities.v3.PreviousPrioritiesConfig',
  { updateFrequency: 1 },
);
