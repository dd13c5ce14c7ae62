import { TribuneError, type TribuneErrorCode } from '../errors';
import type { Answer } from './answer';

/** With these, no byte of the request has left. */
const NOT_CONNECTED = /^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|EHOSTUNREACH|ENETUNREACH|UND_ERR_CONNECT_TIMEOUT)$/;
const CODES: Readonly<Record<number, TribuneErrorCode>> = {
  401: 'FORBIDDEN',
  403: 'FORBIDDEN',
  404: 'NOT_FOUND',
  409: 'CONFLICT',
  429: 'BUSY',
};

/** The error for an answer that is none. */
export function refusal({ status, text }: Answer): TribuneError {
  const message = text.trim() || `HTTP status ${status}`;
  if (/no cluster leader/i.test(message)) return new TribuneError('NO_LEADER', message, status);
  return new TribuneError(CODES[status] ?? (status < 500 ? 'REFUSED' : 'SERVER_ERROR'), message, status);
}

/** The error for a request without an answer. */
export function disconnection(address: string, error: unknown): TribuneError {
  const { name, message, cause } = error as Error;
  const inner = cause as NodeJS.ErrnoException | undefined;
  const { code: reason, syscall } = inner?.code ? inner : (error as NodeJS.ErrnoException);
  if (name === 'TimeoutError') return new TribuneError('TIMEOUT', `${address} did not answer in time`);
  // A host can also become unreachable while a connection waits for its answer.
  const wasConnected = syscall === 'read' || syscall === 'write';
  const code = NOT_CONNECTED.test(reason ?? '') && !wasConnected ? 'UNREACHABLE' : 'INTERRUPTED';
  return new TribuneError(code, `No answer from ${address}: ${reason ?? message}`, undefined, { cause: error });
}
