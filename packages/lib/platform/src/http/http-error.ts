import { CodedError } from '../errors/coded-error';
import type { ErrorCode } from './error-codes';

export { errorCodeOfText } from './error-code-of-text';
export { ERROR_CODE_HEADER, ERROR_CODES, type ErrorCode } from './error-codes';

export type HttpErrorDetail = {
  readonly code: 'HTTP_ANSWER';
  readonly status: number;
  /** Why it failed, where the status does not say so. */
  readonly errorCode?: ErrorCode;
  /** Seconds for `Retry-After`, if a retry can succeed. */
  readonly retryAfterS?: number;
  /** Further headers: names and values alternate. */
  readonly headers?: readonly string[];
};

export interface HttpErrorOptions {
  readonly errorCode?: ErrorCode;
  readonly retryAfterS?: number;
  readonly headers?: readonly string[];
  readonly cause?: unknown;
}

/** An error answer: a status and one sentence, sent as `text/plain` as Consul does. */
export class HttpError extends CodedError<HttpErrorDetail> {
  constructor(status: number, sentence: string, options: HttpErrorOptions = {}) {
    const { errorCode, retryAfterS, headers } = options;
    super({ code: 'HTTP_ANSWER', status, errorCode, retryAfterS, headers }, sentence, { cause: options.cause });
  }

  get status(): number {
    return this.detail.status;
  }
}

export const badRequest = (sentence: string): HttpError => new HttpError(400, sentence);
/** For most errors of its servers, Consul answers 500 with only the message; clients compare it. */
export const serverError = (sentence: string): HttpError => new HttpError(500, sentence);
export const notFound = (sentence: string): HttpError => new HttpError(404, sentence);

/** A `catalog-api` with `pieces.servers` belongs to no node. */
export const needsNode = (remedy = 'send it to an agent'): HttpError =>
  new HttpError(400, `This request needs a node, and this replica of catalog-api belongs to none: ${remedy}`);
