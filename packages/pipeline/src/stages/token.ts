import type { Operation } from '../operation';
import type { Stage } from '../stage';

/** Waits for a token that is unknown here, and that the primary datacenter may know. */
export const foreignToken: Stage<Operation> = ({ findToken }, next) => {
  if (!findToken) return next;
  return (operation) => {
    const { caller } = operation;
    const lookup = caller.isUnknown() ? findToken(caller.token) : undefined;
    return lookup ? lookup.then(() => next(operation)) : next(operation);
  };
};

/** Finds the tenant of the token, which is that of a request that names none. */
export const tokenTenant: Stage<Operation> = (_parts, next) => (operation) => {
  const found = operation.hasTenants ? operation.caller.findTenant() : undefined;
  return found ? found.then(() => next(operation)) : next(operation);
};
