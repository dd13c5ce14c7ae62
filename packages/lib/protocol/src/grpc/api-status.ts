import { Metadata, status, type ServiceError } from '@grpc/grpc-js';
import { messageOf } from '@tribune/platform';
import { withLocalNames } from '@tribune/tenancy';
import { ApiError, unknownOutcome, type ApiErrorDetail } from '../api/api-error';
import { RESPONSE_TOO_LARGE } from './rpc-error';
import { RpcError, toServiceError } from './server';

const STATUS: Record<ApiErrorDetail['code'], status> = {
  INVALID_ARGUMENT: status.INVALID_ARGUMENT,
  NOT_FOUND: status.NOT_FOUND,
  FAILED_PRECONDITION: status.FAILED_PRECONDITION,
  UNAUTHENTICATED: status.UNAUTHENTICATED,
  PERMISSION_DENIED: status.PERMISSION_DENIED,
  UNAVAILABLE: status.UNAVAILABLE,
  RESOURCE_EXHAUSTED: status.RESOURCE_EXHAUSTED,
  UNKNOWN: status.UNKNOWN,
};
/** Trailer with the name of the wrong field, for programs; people read it in the message. */
const FIELD_TRAILER = 'tribune-field';

export function apiErrorToStatus(thrown: unknown): Partial<ServiceError> {
  if (!(thrown instanceof ApiError)) return toServiceError(thrown);
  const metadata = new Metadata();
  if (thrown.detail.code === 'INVALID_ARGUMENT') metadata.set(FIELD_TRAILER, encodeURIComponent(thrown.detail.field));
  const message = withLocalNames(thrown.message);
  return { code: STATUS[thrown.code], details: message, message, metadata };
}

/** Converts any error of a call. After a broken connection the outcome of a write is unknown. */
export function apiErrorFromStatus(thrown: unknown, isWrite: boolean): Error {
  if (thrown instanceof ApiError || thrown instanceof RpcError) return thrown;
  const { code, details, metadata } = thrown as Partial<ServiceError>;
  const message = details ?? messageOf(thrown);
  const fail = (detail: ApiErrorDetail): ApiError =>
    new ApiError(detail, detail.code === 'UNKNOWN' && !isFromServer(metadata) ? unknownOutcome(message) : message, {
      cause: thrown,
    });
  // grpc-js reports whatever keeps it from decoding a message as its own failure.
  if (message.endsWith(RESPONSE_TOO_LARGE)) return new ApiError({ code: 'RESOURCE_EXHAUSTED' }, RESPONSE_TOO_LARGE);
  switch (code) {
    case status.INVALID_ARGUMENT:
      return fail({
        code: 'INVALID_ARGUMENT',
        field: decodeURIComponent(String(metadata?.get(FIELD_TRAILER)[0] ?? '')),
      });
    case status.NOT_FOUND:
      return fail({ code: 'NOT_FOUND' });
    case status.FAILED_PRECONDITION:
      return fail({ code: 'FAILED_PRECONDITION' });
    case status.UNAUTHENTICATED:
      return fail({ code: 'UNAUTHENTICATED' });
    case status.PERMISSION_DENIED:
      return fail({ code: 'PERMISSION_DENIED' });
    case status.RESOURCE_EXHAUSTED:
      return fail({ code: 'RESOURCE_EXHAUSTED' });
    case status.UNAVAILABLE:
      // grpc-js says UNAVAILABLE also when the connection broke behind a request that had been sent.
      return fail({
        code: isWrite && !isFromServer(metadata) && !NEVER_SENT.test(message) ? 'UNKNOWN' : 'UNAVAILABLE',
      });
    // A server that lacks the method has executed nothing, and another one may know the method.
    case status.UNIMPLEMENTED:
      return fail({ code: 'UNAVAILABLE' });
    default:
      return fail({ code: isWrite ? 'UNKNOWN' : 'UNAVAILABLE' });
  }
}

/** Returns whether grpc-js has made the error of a call, here or in a relay, rather than the service that was called. */
export function isLocalFailure(thrown: unknown): thrown is ApiError {
  if (!(thrown instanceof ApiError) || (thrown.code !== 'UNAVAILABLE' && thrown.code !== 'UNKNOWN')) return false;
  return !isFromServer((thrown.cause as Partial<ServiceError> | undefined)?.metadata);
}

export const wasNeverSent = ({ message }: ApiError): boolean => NEVER_SENT.test(message);

/** Error texts of grpc-js for requests that were not sent. */
const NEVER_SENT = /^(?:No connection established|Name resolution failed)/;

/** Whether the status was sent by the server; see {@link SERVER_TRAILER}. */
const isFromServer = (metadata: Metadata | undefined): boolean =>
  metadata !== undefined && metadata.get(SERVER_TRAILER).length > 0;
const SERVER_TRAILER = 'tribune-answered';

/** Marks errors that were sent by the server, not created by grpc-js. */
export function asAnswer(error: Partial<ServiceError>): Partial<ServiceError> {
  const metadata = error.metadata ?? new Metadata();
  metadata.set(SERVER_TRAILER, '1');
  return { ...error, metadata };
}

/** Returns the trailers of another process's error that a relay passes on. */
export function relayedTrailers({ metadata }: ServiceError): Metadata {
  const trailers = new Metadata();
  for (const name of [SERVER_TRAILER, FIELD_TRAILER]) for (const value of metadata.get(name)) trailers.add(name, value);
  return trailers;
}
