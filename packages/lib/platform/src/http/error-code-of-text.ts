import type { ErrorCode } from './error-codes';

const BY_TEXT: readonly (readonly [RegExp, ErrorCode])[] = [
  [/(?:^|: )ACL not found$/, 'unknown-token'],
  [/^No cluster leader/, 'no-leader'],
  [/^No known Consul servers$/, 'no-servers'],
];

/** For an error without a code: another process, or a server of an earlier release, has sent only Consul's fixed text. */
export const errorCodeOfText = (status: number, text: string): ErrorCode | undefined =>
  status === 403 || status === 500 ? BY_TEXT.find(([pattern]) => pattern.test(text))?.[1] : undefined;
