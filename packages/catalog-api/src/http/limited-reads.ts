import { canReadNamespace, type Grant } from '@tribune/acl';
import type { ClientLimits } from '@tribune/client-limits';
import type { RequestCategory } from '@tribune/config-entry';
import { chain, type Caller } from '@tribune/pipeline';
import { rateLimited, RETRY_ELSEWHERE } from '@tribune/protocol';
import { DEFAULT_NAME, type Tenant } from '@tribune/tenancy';
import type { Shortcut } from './cached-response';
import type { Call } from './call';
import type { ServedRoute } from './route';
import { Router } from './router';

/** The same routes, where the reads of a client count for its limits. Its writes are counted where all interfaces bring them. */
export function withLimitedReads(router: Router, limits: ClientLimits): Router {
  const all = new Router();
  for (const route of router.endpoints.flatMap(({ routes }) => routes)) all.add(limited(route, limits));
  return all;
}

/** Cached answers count, too. */
export const limitedShortcut =
  (shortcut: Shortcut, limits: ClientLimits): Shortcut =>
  (request) =>
    limits.isOn ? undefined : shortcut(request);

/** Only the cached answers that can count for the request rate of a namespace leave the shortcut. */
export const hasRateIn =
  (limits: ClientLimits) =>
  ({ grant, tenant }: { readonly grant: Pick<Grant, 'tenant'>; readonly tenant: Tenant }): boolean =>
    limits.hasNamespaceRates && (limits.hasRateFor(tenant) || limits.hasRateFor(grant.tenant ?? tenant));

function limited(route: ServedRoute, limits: ClientLimits): ServedRoute {
  const { method, handler } = route;
  const category = route.reach.limitedAs;
  if (method !== 'GET' || category === 'none') return route;
  const isInNamespace = route.reach.tenancy === 'namespace' && route.reach.answeredBy !== 'agent';
  return {
    ...route,
    handler: (call) => {
      if (limits.isOn) countRead(call.caller, category, limits);
      if (!limits.hasNamespaceRates || !isInNamespace) return handler(call);
      return chain(countInNamespace(call, limits), () => handler(call));
    },
  };
}

/** Throws if the client has read more than it may. */
export function countRead(
  { token, origin }: Caller,
  category: RequestCategory | undefined,
  limits: ClientLimits,
): void {
  const { node, address } = origin;
  if (limits.refuses({ op: 'read', category, token, node, address })) throw rateLimited(RETRY_ELSEWHERE);
}

/** Throws if the namespace of a read is above the request rate in its quota. */
export function countInNamespace(call: Call, limits: ClientLimits): void | Promise<void> {
  return chain(call.caller.grant(), (grant) => {
    const payer = payerOf(grant, call.tenant);
    const reason = payer && limits.refusalIn(payer, 'read');
    if (reason !== undefined) throw rateLimited(reason);
  });
}

/** A team's token uses its own budget wherever it reads, and a token without access uses none, so that nobody spends another team's. */
export function payerOf({ tenant, authorizer }: Grant, target: Tenant): Tenant | undefined {
  if (tenant && tenant.namespace !== DEFAULT_NAME) return tenant;
  return canReadNamespace(authorizer, target) ? target : undefined;
}
