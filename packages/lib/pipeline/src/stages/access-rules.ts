import { Networks } from '@tribune/platform';
import { HttpError } from '@tribune/platform/http-error';
import type { Operation } from '../operation';
import type { Stage } from '../stage';

/** Applies `http_config.block_endpoints`. */
export const blockedPaths: Stage<Operation> = ({ blockEndpoints = [] }, next) => {
  if (blockEndpoints.length === 0) return next;
  const isBlocked = (path: string): boolean => blockEndpoints.some((prefix) => path.startsWith(prefix));
  return (operation) => {
    if (!isBlocked(operation.path) && !operation.reach.standsFor?.some(isBlocked)) return next(operation);
    throw new HttpError(403, 'Endpoint is blocked by agent configuration');
  };
};

/** Ends a request that could not be decoded. As in Consul, a blocked path is reported first. */
export const validity: Stage<Operation> = (_parts, next) => (operation) => operation.rejection ?? next(operation);

/** Applies `http_config.allow_write_http_from`. A client on a Unix socket has no address, and is in no network. */
export const writers: Stage<Operation> = ({ allowWriteFrom = [] }, next) => {
  if (allowWriteFrom.length === 0) return next;
  const networks = new Networks(allowWriteFrom);
  return (operation) => {
    if (operation.isRead || networks.has(operation.caller.origin.address)) return next(operation);
    throw new HttpError(403, 'Access is restricted');
  };
};
