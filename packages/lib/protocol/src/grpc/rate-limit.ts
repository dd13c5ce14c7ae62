import { status, type ServiceError } from '@grpc/grpc-js';
import { RpcError } from './server';

/** Consul's sentences for requests above a limit: each server counts for itself, or the leader for all. */
export const RETRY_ELSEWHERE = 'rate limit exceeded, try again later or against a different server';
export const RETRY_LATER =
  'rate limit exceeded for operation that can only be performed by the leader, try again later';
/** The sentence for a request that has waited too long for its client's share. */
export const ABOVE_SHARE = 'rate limit exceeded: this client uses more than its share of a busy agent, try again later';

/** A request that was refused because there are too many. */
export const rateLimited = (sentence: string): RpcError => new RpcError(status.RESOURCE_EXHAUSTED, sentence);

/** The sentence of {@link rateLimited}, from this process or another. Messages that are too large have the same status. */
export function rateLimitReason(thrown: unknown): string | undefined {
  const text = thrown instanceof RpcError ? thrown.message : (thrown as Partial<ServiceError> | null)?.details;
  return typeof text === 'string' && text.includes('rate limit exceeded') ? text : undefined;
}
