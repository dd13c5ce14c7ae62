import { canReadNamespace, may, toWrite, type Grant } from '@tribune/acl';
import { teamOf, type ClientLimits } from '@tribune/client-limits';
import { rateLimited, RETRY_ELSEWHERE } from '@tribune/protocol';
import type { Tenant } from '@tribune/tenancy';
import { chain } from '../chain';
import type { Operation } from '../operation';
import type { Read } from '../read';
import type { Stage } from '../stage';

/** Counts reads for the limits of their client and their namespace. The leader's admission counts writes. */
export const rateLimits: Stage<Operation> = ({ limits }, next) => {
  if (!limits) return next;
  return (operation) => {
    const counted = operation.isRead ? countRead(operation, limits) : undefined;
    return counted ? counted.then(() => next(operation)) : next(operation);
  };
};

/** The same for an operation that only its handler has recognized as a read, such as a transaction that writes nothing. */
export const lateRateLimits: Stage<Read> = ({ limits }, next) => {
  if (!limits) return next;
  return (read) => {
    const counted = read.operation.isRead ? undefined : countRead(read.operation, limits);
    return counted ? counted.then(() => next(read)) : next(read);
  };
};

const countRead = (operation: Operation, limits: ClientLimits): void | Promise<void> =>
  limits.isOn && operation.readsLimits ? countUnlessOperator(operation, limits) : count(operation, limits);

/** Whoever may change the limits can always read them, so that one that is too low can be corrected. */
async function countUnlessOperator(operation: Operation, limits: ClientLimits): Promise<void> {
  const grant = await Promise.try(() => operation.caller.grant()).catch(() => undefined);
  if (!grant || !may(grant.authorizer, toWrite.operator())) await count(operation, limits);
}

function count(operation: Operation, limits: ClientLimits): void | Promise<void> {
  const { caller, reach } = operation;
  const category = reach.limitedAs;
  if (category === 'none') return undefined;
  const { node, address } = caller.origin;
  if (limits.isOn && limits.refuses({ op: 'read', category, token: caller.token, node, address }))
    throw rateLimited(RETRY_ELSEWHERE);
  // What an agent reads for itself, such as for DNS, has no address.
  if (!limits.hasNamespaceRates || reach.answeredBy === 'agent' || address === '') return undefined;
  return chain(caller.grant(), (grant) => {
    const payer = payerOf(grant, operation.tenant);
    const reason = payer && limits.refusalIn(payer, 'read');
    if (reason !== undefined) throw rateLimited(reason);
  });
}

/** A token without access uses no budget, so that nobody spends another team's. */
const payerOf = (grant: Grant, target: Tenant): Tenant | undefined =>
  teamOf(grant) ?? (canReadNamespace(grant.authorizer, target) ? target : undefined);
