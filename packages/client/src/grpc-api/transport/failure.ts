import { type ServiceError, status } from '@grpc/grpc-js';
import { TribuneError, type TribuneErrorCode } from '../../errors';
import { isInterruption } from '../agents';
import { isFromAgent, wasNeverSent } from '../call';
import type { ServiceName } from '../connection';

const CODES: Readonly<Partial<Record<status, TribuneErrorCode>>> = {
  [status.INVALID_ARGUMENT]: 'REFUSED',
  [status.FAILED_PRECONDITION]: 'REFUSED',
  [status.UNAUTHENTICATED]: 'FORBIDDEN',
  [status.PERMISSION_DENIED]: 'FORBIDDEN',
  [status.NOT_FOUND]: 'NOT_FOUND',
  [status.RESOURCE_EXHAUSTED]: 'BUSY',
  [status.DEADLINE_EXCEEDED]: 'TIMEOUT',
};

/** Returns the error that the same failure has over HTTP. */
export function failureOf(thrown: unknown, service: ServiceName): unknown {
  const error = thrown as ServiceError;
  if (typeof error.code !== 'number' || error.details === undefined) return thrown;
  return new TribuneError(codeOf(error, service), error.details, undefined, { cause: error });
}

function codeOf(error: ServiceError, service: ServiceName): TribuneErrorCode {
  if (wasNeverSent(error)) return 'UNREACHABLE';
  if (error.code === status.UNAVAILABLE && isFromAgent(error)) return 'NO_LEADER';
  if (error.code === status.FAILED_PRECONDITION && service === 'leases' && isTakeover(error)) return 'CONFLICT';
  return CODES[error.code] ?? (isInterruption(error) ? 'INTERRUPTED' : 'SERVER_ERROR');
}

/** A quota, and a tenant that does not exist, have the same status. */
const isTakeover = ({ details }: ServiceError): boolean => details.startsWith('Another process has taken over');
