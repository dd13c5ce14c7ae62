import { status, type ServiceError } from '@grpc/grpc-js';
import { CodedError, messageOf } from '@tribune/platform';

/** A failure with the gRPC status to answer. Anything else that is thrown becomes INTERNAL. */
export class RpcError extends CodedError<{ code: 'RPC_FAILED'; status: status }> {
  constructor(grpcStatus: status, message: string) {
    super({ code: 'RPC_FAILED', status: grpcStatus }, message);
  }
}

/** The status and text that go on the wire for anything thrown. */
export function toServiceError(thrown: unknown): Partial<ServiceError> {
  const code = thrown instanceof RpcError ? thrown.detail.status : status.INTERNAL;
  return { code, details: messageOf(thrown), message: messageOf(thrown) };
}

export const RESPONSE_TOO_LARGE = 'the response is too large for the memory of this agent: ask for less, or for pages';
