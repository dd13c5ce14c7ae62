import { crc32 } from 'node:zlib';
import { withSuffix, type StoredName } from '@tribune/tenancy';
import { keyOf, type ChainNode, type ChainRoute, type DiscoveryChain } from '../chain/chain';
import { compileChain, type ChainRequest } from '../chain/compile';
import type { Entries } from '../entries';
import type { Entry, Kind } from '../kind';
import type { HttpRoute } from '../kinds/http-route';
import { kindNamed } from '../kinds';
import { serviceDefaults } from '../kinds/service-defaults';
import { serviceRouter, type ServiceRouter } from '../kinds/service-router';
import { protocolOf } from '../gateway-services';
import { decodeEntry } from '../schema/decode-entry';
import { hostRules, type ApiListener, type HostRule } from './host-rules';
import { throughOwnRouters } from './own-routers';
import { ruleEntries } from './rule-entries';

/** How the requests for one host find instances. */
export interface HostChain {
  readonly host: string;
  readonly chain: DiscoveryChain;
}

export interface ListenerRoutes {
  readonly gateway: StoredName;
  readonly listener: ApiListener;
  readonly routes: readonly HttpRoute[];
  /** Whether the routers of the services apply. */
  readonly obeysRouters: boolean;
}

/**
 * The routes of an API gateway's listener as discovery chains. Each is that of a service which does not exist, and leads to
 * those of the services in the routes. Throws a `ChainError` when the entries do not fit together.
 */
export const hostChains = (
  { gateway, listener, routes, obeysRouters }: ListenerRoutes,
  request: Omit<ChainRequest, 'service'>,
  entries: Entries,
): readonly HostChain[] =>
  [...hostRules(listener, routes)].map(([host, rules]) => {
    const service = withSuffix(gateway, `-${listener.Name}-${crc32(host).toString(16)}`);
    const own = ruleEntries(service, rules)
      .map(entryFrom)
      .map((one) => (isRouter(one) ? withTokens(one, listener, rules) : one));
    const added = obeysRouters ? own.map((one) => (isRouter(one) ? throughOwnRouters(one, entries) : one)) : own;
    const all = withEntries(inOneProtocol(entries), added);
    return { host, chain: withoutOwnTarget(compileChain({ ...request, service }, all)) };
  });

/** Its routes are in the order of the rules. */
const withTokens = (
  router: ServiceRouter,
  { Override, Default }: ApiListener,
  rules: readonly HostRule[],
): ServiceRouter => ({
  ...router,
  Routes: router.Routes!.map((route, place): ChainRoute => {
    const requires = Override?.JWT ?? rules[place]!.Filters.JWT ?? Default?.JWT;
    return requires?.Providers?.length ? { ...route, requires } : route;
  }),
});

const isRouter = (entry: Entry): entry is ServiceRouter => entry.Kind === serviceRouter.kind;

/** Gateways speak the protocol of their listener with all services that see single requests. */
const inOneProtocol = (entries: Entries): Entries => ({
  ofKind: (kind) => entries.ofKind(kind),
  get<E extends Entry>(kind: Kind<E>, name: StoredName) {
    const entry = entries.get(kind, name);
    const isOther = kind.kind === serviceDefaults.kind && ['http2', 'grpc'].includes(protocolOf(entries, name));
    return isOther ? ({ ...(entry ?? kind.type.zero), Name: name, Protocol: 'http' } as E) : entry;
  },
});

function entryFrom(given: Readonly<Record<string, unknown>>): Entry {
  const entry = decodeEntry(kindNamed(String(given.Kind))!, given);
  if (typeof entry === 'string') throw new Error(`the entry of an API gateway's route is invalid: ${entry}`);
  return entry;
}

const withEntries = (entries: Entries, added: readonly Entry[]): Entries => ({
  get: <E extends Entry>(kind: Kind<E>, name: StoredName) =>
    (added.find((one) => one.Kind === kind.kind && one.Name === name) as E | undefined) ?? entries.get(kind, name),
  ofKind: <E extends Entry>(kind: Kind<E>) => [
    ...entries.ofKind(kind),
    ...(added.filter((one) => one.Kind === kind.kind) as unknown as readonly E[]),
  ],
});

/** A router sends what it does not match to its own service, but there is none. */
function withoutOwnTarget(chain: DiscoveryChain): DiscoveryChain {
  const own = [...chain.nodes.values()].filter(
    (node) => node.type === 'resolver' && chain.targets.get(node.target)!.service === chain.service,
  );
  const removed = new Set(own.map(keyOf));
  const kept = (node: ChainNode): ChainNode =>
    node.type === 'router' ? { ...node, routes: node.routes.filter(({ next }) => !removed.has(next)) } : node;
  return {
    ...chain,
    nodes: new Map([...chain.nodes].filter(([key]) => !removed.has(key)).map(([key, node]) => [key, kept(node)])),
    targets: new Map([...chain.targets].filter(([, { service }]) => service !== chain.service)),
  };
}
