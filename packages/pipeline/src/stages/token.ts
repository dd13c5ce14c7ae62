import type { Fence } from '@tribune/replica';
import { hasTenants } from '@tribune/state-store';
import type { Caller } from '../caller';
import { chain } from '../chain';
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
export const tokenTenant: Stage<Operation> = ({ fence, view }, next) => {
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
  const decodedAgain = (operation: Operation, otherwise: typeof next): Outcome<unknown> => {
    if (hasTenants(view.tables)) operation.decodeWithTenants?.();
    return operation.hasTenants ? withTenant(operation) : otherwise(operation);
  };
  // A server that lacks the token can also lack the switch, and a write cannot be decoded again after its handler.
  const write = (operation: Operation): Outcome<unknown> =>
    mayBeNew(operation) ? chain(fence.pass(), () => decodedAgain(operation, next)) : next(operation);
  return (operation) => {
    const { caller, reach } = operation;
    if (operation.hasTenants) return withTenant(operation);
    if (operation.isRead || view.isPartial) return next(operation);
    const caughtUp = reach.tenancy === 'none' && worksWithoutLeader(reach) ? undefined : caller.untilCaughtUp();
    if (!caughtUp) return write(operation);
    return untilSwitchIsKnown(fence, caller, caughtUp).then(() => decodedAgain(operation, write));
  };
};

/**
 * Waits until a server has caught up, or a leader has said that tenancy is disabled. The wait for the token sets the time limit only
 * while there is no leader, because loading a large state can take longer.
 */
async function untilSwitchIsKnown(fence: Fence, caller: Caller, caughtUp: Promise<void>): Promise<void> {
  const confirmed = await Promise.race([caughtUp, fence.confirm().catch(() => caughtUp)]);
  if (!confirmed) return;
  await fence.hasTenantsAt(confirmed);
  caller.renew();
}

const mayBeNew = ({ reach, caller }: Operation): boolean => !worksWithoutLeader(reach) && caller.isUnknown();

/** The agent's own routes, and those for status and operators, need no tenant from the state and must not wait in an outage. */
const worksWithoutLeader = ({ answeredBy, tenancy, limitedAs }: Operation['reach']): boolean =>
  answeredBy === 'agent' || (tenancy === 'none' && limitedAs === 'none');
