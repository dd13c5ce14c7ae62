import { canReadNamespace, type Grant } from '@tribune/acl';
import { teamOf, type ClientLimits } from '@tribune/client-limits';
import type { RequestCategory } from '@tribune/http-api';
import { rateLimited, RETRY_ELSEWHERE } from '@tribune/protocol';
import type { Tenant } from '@tribune/tenancy';
import { chain } from '../chain';
import type { Operation } from '../operation';
import type { Stage } from '../stage';

/** Counts reads for the limits of their client and their namespace. The leader's admission counts writes. */
export const rateLimits: Stage<Operation> = ({ limits }, next) => {
  if (!limits) return next;
  return (operation) => {
    const category = operation.reach.limitedAs;
    const counted = operation.isRead && category !== 'none' ? countRead(operation, category, limits) : undefined;
    return counted ? counted.then(() => next(operation)) : next(operation);
  };
};

/** Throws if a read is above a limit. A handler calls this if only the request's body shows that it is a read. */
export function countRead(
  operation: Operation,
  category: RequestCategory | undefined,
  limits: ClientLimits,
): void | Promise<void> {
  const { caller, reach } = operation;
  const { node, address } = caller.origin;
  if (limits.isOn && limits.refuses({ op: 'read', category, token: caller.token, node, address }))
    throw rateLimited(RETRY_ELSEWHERE);
  const isInNamespace = reach.tenancy === 'namespace' && reach.answeredBy !== 'agent';
  // What an agent reads for itself, such as for DNS, has no address.
  if (!limits.hasNamespaceRates || !isInNamespace || address === '') return undefined;
  return chain(caller.grant(), (grant) => {
    const payer = payerOf(grant, operation.tenant);
    const reason = payer && limits.refusalIn(payer, 'read');
    if (reason !== undefined) throw rateLimited(reason);
  });
}

/** A token without access uses no budget, so that nobody spends another team's. */
const payerOf = (grant: Grant, target: Tenant): Tenant | undefined =>
  teamOf(grant) ?? (canReadNamespace(grant.authorizer, target) ? target : undefined);
