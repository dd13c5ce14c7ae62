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

/** For a condition that did not hold. */
export const conflict = (message: string): RequestError =>
  new RequestError({ kind: 'conflict', message, request: '', status: 409 });

export function problemOf(error: unknown): Problem {
  if (error instanceof RequestError) return error.problem;
  return { kind: 'failed', message: error instanceof Error ? error.message : String(error), request: '', status: 0 };
}

export function kindOf(status: number, message: string): ProblemKind {
  // What was asked for is not there; nothing is wrong with the token of who asks.
  if (/^Requested .* does not exist/.test(message)) return 'missing';
  if (/ACL not found|token does not exist|token.*expired/i.test(message)) return 'token';
  if (status === 403 || status === 401) return 'denied';
  if (status === 404) return 'missing';
  if (status === 409) return 'conflict';
  return 'failed';
}

/** From `Permission denied: token with AccessorID '…' lacks permission 'key:read' on "secrets/"`. */
export function missingPermission(message: string): Permission | undefined {
  const [, resource, access, name = ''] = /lacks permission '([^:']+):([^']+)'(?: on "(.*)")?/.exec(message) ?? [];
  return resource && access ? { resource, access, name } : undefined;
}
