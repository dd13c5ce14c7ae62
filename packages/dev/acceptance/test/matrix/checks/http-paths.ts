import { headersOf, type Caller } from '../fixture/callers';
import { asHeaders, asParameters, type Naming, type Tenant } from '../fixture/tenants';
import type { HttpRead } from '../operations/http-reads';
import type { Framing } from '../transports/http';
import { withQuery, type Agent, type Request } from '../transports/messages';

export type NamedBy = 'parameter' | 'header' | 'token';

/** One way to send a request to an agent. */
export interface HttpPath {
  readonly framing?: Framing;
  readonly namedBy?: NamedBy;
  readonly query?: string;
  /** How many identical requests are sent at the same time. @default 1 */
  readonly copies?: number;
}

/** The past does not change, so nobody can wait for it. */
export const canBlock = ({ route, name }: HttpRead): boolean =>
  route.parameters.includes('index') && !/\?(at=|revision)/.test(name);

/** Returns the further paths of a read. Blocking queries wait for a moment at the given index. */
export function variantsOf(read: HttpRead, index: string | undefined): readonly HttpPath[] {
  const { parameters, reach } = read.route;
  const blocking = canBlock(read) && index ? `index=${index}&wait=5ms` : undefined;
  const variants: readonly (HttpPath | false)[] = [
    ...['stale', 'cached'].map((query) => parameters.includes(query) && { query }),
    blocking !== undefined && { query: blocking },
    reach.dc && { query: blocking ? `dc=dc1&${blocking}` : 'dc=dc1', copies: blocking ? 2 : 1 },
    read.sample.body !== undefined && { framing: 'chunked' },
  ];
  return variants.filter((one) => one !== false);
}

export const PLAIN: HttpPath = {};
const HTTP2: HttpPath = { framing: 'HTTP/2' };

/**
 * The first request finds no cached response, the second fills the caches, and the third gets the cached one. The
 * client agent has the most sources, so it gets all variants. At servers they take turns.
 */
export const allPaths = ({ isServer }: Agent, variants: readonly HttpPath[], turn: number): readonly HttpPath[] => [
  PLAIN,
  PLAIN,
  PLAIN,
  HTTP2,
  ...variants.filter((_, at) => !isServer || at === turn % variants.length),
];

/** A caller without the permission follows those that have filled the caches. Its further paths take turns. */
export function somePaths(variants: readonly HttpPath[], turn: number): readonly HttpPath[] {
  const further = [PLAIN, HTTP2, ...variants];
  return [PLAIN, further[turn % further.length]!];
}

/** Returns the ways in which a caller can name a tenant. */
export function waysToName(naming: Naming, caller: Caller, tenant: Tenant): readonly NamedBy[] {
  if (naming.partition === undefined) return ['token'];
  return caller.tenant === tenant && !caller.isDeleted ? ['parameter', 'header', 'token'] : ['parameter', 'header'];
}

export function onPath(
  request: Omit<Request, 'headers'>,
  caller: Caller,
  naming: Naming,
  path: HttpPath = {},
): Request {
  const { namedBy = 'parameter', query = '' } = path;
  const target = withQuery(withQuery(request.target, namedBy === 'parameter' ? asParameters(naming) : ''), query);
  return { ...request, target, headers: { ...headersOf(caller), ...(namedBy === 'header' && asHeaders(naming)) } };
}
