import type { Operation } from '../operation';
import { TO_SERVER, type Outcome } from '../outcome';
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

/**
 * Finds the tenant of the token, which is that of a request that names none. The handler needs it before the read's fence, so
 * a token that is unknown here takes a fence of its own: it may just have been created.
 */
export const tokenTenant: Stage<Operation> = ({ fence, stored }, next) => {
  // A write can reach a server although the question about its token has failed, and must not change a guessed tenant.
  const proceed = (operation: Operation): Outcome<unknown> =>
    operation.caller.isTenantUnknown && operation.atAgent === 'proposal' && !operation.namesTenant
      ? TO_SERVER
      : next(operation);
  const withTenant = (operation: Operation): Outcome<unknown> => {
    const isFenced = mayBeNew(operation);
    const found = operation.caller.findTenant(isFenced ? fence.pass() : undefined);
    if (!found) return proceed(operation);
    // A server that was catching up learns only now that it lacks the token.
    return found.then(() => (!isFenced && mayBeNew(operation) ? withTenant(operation) : proceed(operation)));
  };
  return (operation) => {
    const { hasTenants, reach, isRead, caller } = operation;
    // The agent has failed to catch up with the token, so it may not know yet that tenants are enabled.
    if (!hasTenants) return caller.mayHaveTenant && operation.atAgent === 'proposal' ? TO_SERVER : next(operation);
    if (!(stored?.hasDiscovery && reach.isDiscovery && isRead && stored.rule.isInDoubt)) return withTenant(operation);
    // While no server can tell the tenant, the stored answers can.
    return stored.tenantOf(caller.token).then((tenant) => {
      caller.assumeTenant(tenant);
      return withTenant(operation);
    });
  };
};

export const mayBeNew = ({ reach, caller }: Operation): boolean => !worksWithoutLeader(reach) && caller.isUnknown();

/** The agent's own routes, and those for status and operators, need no tenant from the state and must not wait in an outage. */
export const worksWithoutLeader = ({ answeredBy, tenancy, limitedAs }: Operation['reach']): boolean =>
  answeredBy === 'agent' || (tenancy === 'none' && limitedAs === 'none');
