import type { ClientLimits } from '@tribune/client-limits';
import type { RequestCategory } from '@tribune/config-entry';
import { rateLimited, RETRY_ELSEWHERE } from '@tribune/protocol';
import type { Caller } from './caller';
import type { Shortcut } from './dispatcher';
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
  (...given) =>
    !limits.isOn && shortcut(...given);

function limited(route: ServedRoute, limits: ClientLimits): ServedRoute {
  const { method, handler } = route;
  const category = route.reach.limitedAs;
  if (method !== 'GET' || category === 'none') return route;
  return {
    ...route,
    handler: (call) => {
      if (limits.isOn) countRead(call.caller, category, limits);
      return handler(call);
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
