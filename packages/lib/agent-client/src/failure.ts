import { lookupErrorText, tlsReason } from '@tribune/platform/dial-error';

/** A request without a response, or with an unexpected status. The message is the one of Consul's command line. */
export class HttpFailure extends Error {
  override readonly name = 'HttpFailure';

  constructor(
    message: string,
    /** Undefined when there was no response. */
    readonly status?: number,
  ) {
    super(message);
  }

  /** A retry can succeed: the agent is unreachable or has no leader. */
  get isTransient(): boolean {
    return this.status === undefined || this.status >= 500;
  }
}

/** Whether the agent could not be reached, or did not respond. */
export const isUnanswered = (error: unknown): boolean => error instanceof HttpFailure && error.status === undefined;

export function unexpectedStatus(status: number, body: string): HttpFailure {
  return new HttpFailure(`Unexpected response code: ${status} (${body.trim()})`, status);
}

/** Go's texts for connection errors. */
const CONNECT_REASONS: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'connect: connection refused',
  ENOENT: 'connect: no such file or directory',
  EHOSTUNREACH: 'connect: no route to host',
  ENETUNREACH: 'connect: network is unreachable',
  ETIMEDOUT: 'connect: connection timed out',
  EACCES: 'connect: permission denied',
};

/** `Get "http://…": dial tcp 127.0.0.1:8500: connect: connection refused` */
export function connectionError(
  method: string,
  url: string,
  dialled: string,
  error: NodeJS.ErrnoException,
): HttpFailure {
  const verb = method[0]! + method.slice(1).toLowerCase();
  const cause = causeOf(error);
  const lookedUp = lookupErrorText(cause, '');
  if (lookedUp !== undefined) return new HttpFailure(`${verb} "${url}": dial tcp: ${lookedUp}`);
  const reason = CONNECT_REASONS[cause.code ?? ''];
  const isReset = cause.code === 'ECONNRESET' || cause.code === 'EPIPE';
  const said = isReset ? 'connection reset by peer' : (tlsText(cause) ?? cause.message);
  return new HttpFailure(`${verb} "${url}": ${reason === undefined ? said : `dial ${dialled}: ${reason}`}`);
}

/** An alert is what the agent says about this side. */
function tlsText(cause: NodeJS.ErrnoException): string | undefined {
  if (cause.code !== 'EPROTO' && !cause.code?.startsWith('ERR_SSL_')) return undefined;
  const reason = tlsReason(cause);
  const alert = /^(?:tlsv1\d?|sslv3) alert (.+)$/.exec(reason)?.[1];
  return alert === undefined ? `tls: ${reason}` : `remote error: tls: ${alert}`;
}

/** For a name with several addresses Node wraps the errors in an AggregateError. */
function causeOf(error: NodeJS.ErrnoException): NodeJS.ErrnoException {
  return error instanceof AggregateError && error.errors.length > 0
    ? (error.errors[0] as NodeJS.ErrnoException)
    : error;
}
