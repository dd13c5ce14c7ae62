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
  const code = failureCodeOf(error);
  if (code === 'TIMEOUT') return new TribuneError(code, `${address} did not answer in time`);
  const reason = systemErrorOf(error).code ?? (error as Error).message;
  return new TribuneError(code, `No answer from ${address}: ${reason}`, undefined, { cause: error });
}

export function failureCodeOf(error: unknown): 'TIMEOUT' | 'UNREACHABLE' | 'INTERRUPTED' {
  if ((error as Error).name === 'TimeoutError') return 'TIMEOUT';
  const { code = '', syscall } = systemErrorOf(error);
  // A host can also become unreachable while a connection waits for its answer.
  const wasConnected = syscall === 'read' || syscall === 'write';
  return NOT_CONNECTED.test(code) && !wasConnected ? 'UNREACHABLE' : 'INTERRUPTED';
}

/** Node's `fetch` wraps the error of the socket. */
function systemErrorOf(error: unknown): NodeJS.ErrnoException {
  const inner = (error as Error).cause as NodeJS.ErrnoException | undefined;
  return inner?.code ? inner : (error as NodeJS.ErrnoException);
}
