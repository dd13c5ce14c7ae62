import { errorCodeOfText } from '../../../lib/platform/src/http/error-code-of-text';
import { ERROR_CODE_HEADER, type ErrorCode } from '../../../lib/platform/src/http/error-codes';

/**
 * Why there is no answer, as the pages show it.
 * - `denied`: the token lacks a permission.
 * - `token`: it is unknown or has expired.
 * - `missing`: there is nothing, or the server does not have this feature.
 * - `conflict`: somebody else was faster.
 * - `offline`: the agent does not respond.
 * - `failed`: everything else, in the server's own words.
 */
export type ProblemKind = 'denied' | 'token' | 'missing' | 'conflict' | 'offline' | 'failed';

export interface Problem {
  readonly kind: ProblemKind;
  /** The server's reason, where the status does not tell it. Pages decide by this and by `kind`, never by the message. */
  readonly code?: ErrorCode | undefined;
  readonly message: string;
  /** `GET /v1/…` */
  readonly request: string;
  readonly status: number;
}

/** A permission that was missing. */
export interface Permission {
  readonly resource: string;
  readonly access: string;
  readonly name: string;
}

export class RequestError extends Error {
  constructor(readonly problem: Problem) {
    super(problem.message);
  }
}

/** The tab changed its token, datacenter or tenant while a request was under way. Whatever waited for the response must not go on. */
export class SenderChanged extends Error {
  constructor() {
    super('This tab changed its token, namespace or datacenter during the action, which may be incomplete.');
  }
}

export const notResponding = (request: string): Problem => ({
  kind: 'offline',
  message: 'The agent is not responding.',
  request,
  status: 0,
});

/** Whether the agent has answered that the token may not see it. */
export const isRefusal = (problem: Problem | undefined): boolean =>
  problem?.kind === 'token' || problem?.kind === 'denied';

/** For a condition that did not hold. */
export const conflict = (message: string): RequestError =>
  new RequestError({ kind: 'conflict', message, request: '', status: 409 });

export function problemOf(error: unknown): Problem {
  if (error instanceof RequestError) return error.problem;
  return { kind: 'failed', message: error instanceof Error ? error.message : String(error), request: '', status: 0 };
}

/** Reads a response that is no success. */
export async function problemIn(response: Response, request: string): Promise<Problem> {
  const { status, statusText, headers } = response;
  // A proxy's own errors are whole pages.
  const text = headers.get('content-type')?.startsWith('text/html') ? '' : await response.text().catch(() => '');
  const message = text.trim() || `${status} ${statusText}`;
  const code = (headers.get(ERROR_CODE_HEADER) as ErrorCode | null) ?? errorCodeOfText(status, message);
  return { kind: kindOf(status, code), code, message, request, status };
}

export function kindOf(status: number, code?: ErrorCode): ProblemKind {
  if (code === 'unknown-token') return 'token';
  if (code === 'not-found') return 'missing';
  if (status === 403 || status === 401) return 'denied';
  if (status === 404) return 'missing';
  if (status === 409) return 'conflict';
  // A proxy cannot reach the agent.
  if (status === 502 || status === 504) return 'offline';
  return 'failed';
}

/** From `Permission denied: token with AccessorID '…' lacks permission 'key:read' on "secrets/"`. */
export function missingPermission(message: string): Permission | undefined {
  const [, resource, access, name = ''] = /lacks permission '([^:']+):([^']+)'(?: on "(.*)")?/.exec(message) ?? [];
  return resource && access ? { resource, access, name } : undefined;
}
