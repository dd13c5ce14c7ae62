import { HttpError } from '@tribune/platform/http-error';
import { ApiError } from '@tribune/protocol';

const STATUS: Partial<Readonly<Record<ApiError['code'], number>>> = {
  INVALID_ARGUMENT: 400,
  PERMISSION_DENIED: 403,
  RESOURCE_EXHAUSTED: 429,
};

/** Asks the certificate authority, whose refusals become answers. */
export async function byAuthority<T>(ask: () => Promise<T>): Promise<T> {
  try {
    return await ask();
  } catch (thrown) {
    throw thrown instanceof ApiError ? new HttpError(STATUS[thrown.code] ?? 500, thrown.message) : thrown;
  }
}
