import type { ClientLimits, RequestCategory } from '@tribune/config-entry';
import { rateLimited, RETRY_ELSEWHERE } from '@tribune/protocol';
import type { Caller } from './caller';
import type { Shortcut } from './dispatcher';
import type { ServedRoute } from './route';
import { Router } from './router';

/** By the beginning of the path below `/v1/`. */
const CATEGORIES: readonly (readonly [RequestCategory | 'none', RegExp])[] = [
  ['none', /^(agent|operator|status)\b/],
  ['KV', /^kv\b/],
  ['Health', /^health\b/],
  ['Catalog', /^catalog\b/],
  ['ACL', /^acl\b/],
  ['Session', /^session\b/],
  ['PreparedQuery', /^query\b/],
  ['ConfigEntry', /^config\b/],
  ['Intention', /^connect\/intentions\b/],
  ['ConnectCA', /^connect\/ca\b/],
  ['Coordinate', /^coordinate\b/],
  ['DiscoveryChain', /^discovery-chain\b/],
  ['Peering', /^peerings?\b/],
  ['Subscribe', /^watch\b/],
  ['Internal', /^internal\b/],
];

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
  const { method, pattern, handler } = route;
  const category = categoryOf(pattern);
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

/** `none`: the request has no limit, so that operators see what happens. */
function categoryOf(pattern: string): RequestCategory | 'none' | undefined {
  if (!pattern.startsWith('/v1/')) return 'none';
  return CATEGORIES.find(([, path]) => path.test(pattern.slice('/v1/'.length)))?.[0];
}
