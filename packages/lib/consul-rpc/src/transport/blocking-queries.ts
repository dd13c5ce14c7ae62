import type { PackedValue } from '@tribune/formats/msgpack';
import { RETRY_LATER } from '@tribune/protocol';
import type { Answerer } from './calls';

const isBlocking = (request: PackedValue): boolean => request instanceof Map && Boolean(request.get('MinQueryIndex'));

/** Refuses blocking queries while `isFull`, with an error that Consul's agents pass on to their client and do not retry. */
export const refusingToBlock =
  (answer: Answerer, isFull: () => boolean): Answerer =>
  (method, request, ...rest) =>
    isFull() && isBlocking(request) ? Promise.reject(new Error(RETRY_LATER)) : answer(method, request, ...rest);
