import type { IncomingMessage } from 'node:http';
import type { KnownReach, Method } from '@tribune/http-api';
import { assert } from '@tribune/platform';
import { percentDecode } from '@tribune/platform/http';
import type { Handler, ServedRoute } from './route';

/** The order in which Consul lists methods in `Allow`. */
const METHOD_ORDER: readonly Method[] = ['GET', 'POST', 'PUT', 'DELETE'];

/** One pattern with its methods. */
export class Endpoint {
  private readonly served = new Map<Method, ServedRoute>();
  /** `OPTIONS,GET,PUT,DELETE`. */
  allow = 'OPTIONS';

  constructor(readonly pattern: string) {}

  add(route: ServedRoute): void {
    const { method } = route;
    assert(!this.served.has(method), `one handler for ${method} ${this.pattern}`);
    this.served.set(method, route);
    this.allow = ['OPTIONS', ...METHOD_ORDER.filter((name) => this.served.has(name))].join(',');
  }

  handler(method: string): Handler | undefined {
    return this.served.get(method as Method)?.handler;
  }

  /** Load balancers also probe with HEAD and OPTIONS, which then count as GET. A browser's preflight does not. */
  methodFor({ method = 'GET', headers }: Pick<IncomingMessage, 'method' | 'headers'>): string {
    const isLikeGet = method === 'HEAD' || (method === 'OPTIONS' && !headers['access-control-request-method']);
    return isLikeGet && this.served.get('GET')?.reach.isProbe ? 'GET' : method;
  }

  /** For a method without a handler: another route with the same pattern. */
  route(method: string): ServedRoute {
    return this.served.get(method as Method) ?? this.routes[0]!;
  }

  get routes(): readonly ServedRoute[] {
    return [...this.served.values()];
  }
}

interface Segment {
  readonly below: Map<string, Segment>;
  /** For exactly this path. */
  exact?: Endpoint;
  /** For all paths below this one. */
  subtree?: Endpoint;
}

export type Match =
  | { readonly kind: 'found'; readonly endpoint: Endpoint; readonly tail: string }
  /** Only the path with a trailing slash exists. */
  | { readonly kind: 'slash' }
  | { readonly kind: 'none' };

const NONE: Match = { kind: 'none' };
const SLASH: Match = { kind: 'slash' };

/** Finds the endpoint of a path as Go's ServeMux does: exact before subtree, the longest subtree first. */
export class Router {
  private readonly root: Segment = { below: new Map() };
  private readonly all = new Map<string, Endpoint>();

  add(route: ServedRoute): void {
    const { pattern } = route;
    let endpoint = this.all.get(pattern);
    if (!endpoint) {
      endpoint = new Endpoint(pattern);
      this.all.set(pattern, endpoint);
      this.plant(pattern, endpoint);
    }
    endpoint.add(route);
  }

  /** Some of the routes. */
  only(isWanted: (reach: KnownReach) => boolean): Router {
    const router = new Router();
    for (const route of this.endpoints.flatMap(({ routes }) => routes)) if (isWanted(route.reach)) router.add(route);
    return router;
  }

  get endpoints(): readonly Endpoint[] {
    return [...this.all.values()];
  }

  /** `path` is still percent-encoded, so that an encoded slash separates nothing; `tail` is decoded. */
  find(path: string): Match {
    let at = this.root;
    let start = 1;
    let found: Match = NONE;
    for (;;) {
      const slash = path.indexOf('/', start);
      const next = at.below.get(decoded(slash < 0 ? path.slice(start) : path.slice(start, slash)));
      if (!next) return found;
      if (slash < 0) {
        if (next.exact) return { kind: 'found', endpoint: next.exact, tail: '' };
        return next.subtree ? SLASH : found;
      }
      if (next.subtree) found = { kind: 'found', endpoint: next.subtree, tail: decoded(path.slice(slash + 1)) };
      at = next;
      start = slash + 1;
    }
  }

  private plant(pattern: string, endpoint: Endpoint): void {
    const isSubtree = pattern.endsWith('/');
    let at = this.root;
    for (const name of pattern.slice(1, isSubtree ? -1 : undefined).split('/')) {
      let next = at.below.get(name);
      if (!next) at.below.set(name, (next = { below: new Map() }));
      at = next;
    }
    if (isSubtree) at.subtree = endpoint;
    else at.exact = endpoint;
  }
}

/** An invalid escape is not decoded: it matches no route. */
const decoded = (text: string): string => percentDecode(text)?.text ?? text;
