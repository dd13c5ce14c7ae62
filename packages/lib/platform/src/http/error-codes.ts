/** The response header that says why a request failed. The status and the text stay those of Consul. */
export const ERROR_CODE_HEADER = 'X-Tribune-Error';

/** The reasons that a status does not tell apart, with their meanings for the manual. Codes are stable. */
export const ERROR_CODES = {
  'unknown-token': 'The token of the request does not exist, or has expired.',
  'not-found': 'The object that the request names does not exist, although the status is not 404.',
  'no-binding-rule': 'The login was verified, but no binding rule of the auth method gives it any permissions.',
  'no-leader': 'The servers have no leader. The request was not executed.',
  'no-servers': 'The agent reaches no server. The request was not executed.',
  changed: 'The object is no longer the version that the request names. Nothing was written.',
  'needs-approval': 'A key changes only with the approval of a second token. Nothing was written.',
  proposed: 'A restore or undo has proposed the old values, because the keys need approval.',
  refused:
    'An operation of a transaction has failed for the reason in its `What`. The header of a transaction has one code for each of its first 128 `Errors`, with commas between them.',
} as const;

export type ErrorCode = keyof typeof ERROR_CODES;
