import type { ErrorCode, HttpError } from '@tribune/platform/http-error';

/** These errors can come from another process, which sends only Consul's fixed text. */
const BY_TEXT: readonly (readonly [RegExp, ErrorCode])[] = [
  [/(?:^|: )ACL not found$/, 'unknown-token'],
  [/^No cluster leader/, 'no-leader'],
  [/^No known Consul servers$/, 'no-servers'],
];

/** Returns undefined if the status says all that is known. */
export function errorCodeOf({ detail, status, message }: HttpError): ErrorCode | undefined {
  if (detail.errorCode !== undefined || (status !== 403 && status !== 500)) return detail.errorCode;
  return BY_TEXT.find(([text]) => text.test(message))?.[1];
}
