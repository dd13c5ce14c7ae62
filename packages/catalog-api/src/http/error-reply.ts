import { NO_PATH } from '@tribune/pipeline';
import { messageOf, type Logger } from '@tribune/platform';
import { ERROR_CODE_HEADER, errorCodeOfText, type HttpError } from '@tribune/platform/http-error';
import { unknownOutcome } from '@tribune/protocol';
import { readable, withLocalNames } from '@tribune/tenancy';
import { readOptions } from './read-options';
import type { Call } from './call';
import { httpErrorOf } from './http-error';
import { readError } from './index-headers';
import { text, type Reply } from './reply';

/** Clients repeat a write after these errors. */
const NOT_EXECUTED = /^No (?:cluster leader|known Consul servers)$/;

/** Returns the response to a failed request, and logs an error that was not expected. */
export function errorReply(error: unknown, call: Call, logger: Logger): Reply {
  const known = httpErrorOf(call.isRead && messageOf(error) === NO_PATH ? withoutPath(error, call) : error);
  if (known && call.caller.hasWritten && NOT_EXECUTED.test(known.message))
    return text(500, unknownOutcome('the servers were lost before the response was complete'));
  if (known)
    return text(known.status, call.hasTenants ? withLocalNames(known.message) : known.message, headersOf(known));
  const message = readable(messageOf(error));
  logger.error('request failed', {
    method: call.method,
    path: call.path,
    error: message,
    stack: (error as Error)?.stack,
  });
  return text(500, message);
}

function headersOf(error: HttpError): readonly string[] {
  const { retryAfterS, headers = [] } = error.detail;
  const code = error.detail.errorCode ?? errorCodeOfText(error.status, error.message);
  return [
    ...headers,
    ...(retryAfterS === undefined ? [] : ['Retry-After', String(retryAfterS)]),
    ...(code === undefined ? [] : [ERROR_CODE_HEADER, code]),
  ];
}

/** The pipeline refuses an unknown datacenter before the handler, which checks a query's options and adds the index headers. */
function withoutPath(error: unknown, call: Call): unknown {
  try {
    if (call.reach.parameters.some((name) => name === 'stale' || name === 'wait')) readOptions(call, 0);
  } catch (invalid) {
    return invalid;
  }
  return call.reach.parameters.includes('consistent') ? readError(error, call.reach) : error;
}
