import {
  apiGateway,
  boundApiGateway,
  boundRoutes,
  ChainError,
  hostChains,
  isHttpLike,
  type ApiGateway,
  type BoundRoute,
  type HostChain,
  type JwtProvider,
} from '@tribune/config-entry';
import { resourceName, type ServiceInstance } from '@tribune/model';
import { NO_NAME, type StoredName } from '@tribune/tenancy';
import { dnsNames } from '../gateway/dns-names';
import { listenerTls, type ListenerTls } from '../gateway/listener-tls';
import { gatewayState, type GatewayState } from '../gateway/gateway-state';
import { jwtProvidersIn } from '../jwt-providers';
import { upstreamSettings, type UpstreamSettings } from '../registration/settings';
import type { Surroundings } from '../surroundings';
import { resolveUpstream } from '../upstream/resolve-upstream';
import { upstreamOf } from '../upstream/targets';
import type { Upstream, UpstreamLimits, UpstreamTarget } from '../upstream/upstream';
import { hostSecrets, routedServices, serviceLimits, type HostSecret } from './route-services';
import { listenerCertificates, type ListenerCertificate } from './certificates';
import { readableBinding, readableRoutes, type Binding } from './readable-binding';

type Listener = NonNullable<ApiGateway['Listeners']>[number];

/** What requests for some hosts reach. */
export interface HostUpstream extends Upstream {
  /** Empty for connections that are not HTTP. */
  readonly hosts: readonly string[];
}

export interface ApiGatewayListener extends Pick<Listener, 'MaxRequestHeadersKB'> {
  readonly port: number;
  readonly protocol: string;
  readonly tls: ListenerTls | undefined;
  /** For some hosts, in the place of that of the listener. */
  readonly secrets: readonly HostSecret[];
  readonly certificates: readonly ListenerCertificate[];
  readonly upstreams: readonly HostUpstream[];
}

/** Lets requests in that its routes match. */
export interface ApiGatewayState extends GatewayState {
  readonly kind: 'api-gateway';
  readonly listeners: readonly ApiGatewayListener[];
  /** By which clients verify its certificate. */
  readonly dnsNames: readonly string[];
  /** Who issues the tokens for which routes can ask. */
  readonly jwtProviders: readonly JwtProvider[];
}

export function apiGatewayState(instance: ServiceInstance, surroundings: Surroundings): ApiGatewayState {
  const { entries } = surroundings.configuration;
  const common = gatewayState(instance, surroundings);
  const gateway = entries.get(apiGateway, instance.service);
  const bound = entries.get(boundApiGateway, instance.service)?.Listeners ?? [];
  const problems = [...common.problems];
  const listeners: ApiGatewayListener[] = [];
  for (const listener of gateway?.Listeners ?? []) {
    const binding = bound.find(({ Name }) => Name === listener.Name);
    if (!binding || isConflicted(listener, gateway!)) continue;
    try {
      const readable = readableBinding(instance.service, binding, surroundings, problems);
      listeners.push(gatewayListener(gateway!, listener, readable, surroundings, problems));
    } catch (error) {
      if (!(error instanceof ChainError)) throw error;
      problems.push(`listener ${JSON.stringify(listener.Name)}: ${error.message}`);
    }
  }
  const names = dnsNames('api-gateway', listeners, surroundings.sources);
  return {
    kind: 'api-gateway',
    ...common,
    listeners,
    dnsNames: names,
    jwtProviders: jwtProvidersIn(surroundings.configuration),
    problems,
  };
}

/** A listener for connections can serve one route only. */
const isConflicted = ({ Name }: Listener, { Status }: ApiGateway): boolean =>
  (Status.Conditions ?? []).some(
    ({ Type, Status: is, Resource }) => Type === 'Conflicted' && is === 'True' && Resource?.SectionName === Name,
  );

function gatewayListener(
  gateway: ApiGateway,
  listener: Listener,
  binding: Binding,
  surroundings: Surroundings,
  problems: string[],
): ApiGatewayListener {
  const { Port: port, Protocol: protocol, MaxRequestHeadersKB } = listener;
  const { configuration } = surroundings;
  const { entries } = configuration;
  // This list is another object after each change of the gateway, its binding or a route, so it is the key of what follows from them.
  const { routes, denials } = configuration.once([binding, 'routes'], () => {
    entries.get(apiGateway, gateway.Name);
    return readableRoutes(boundRoutes(binding.Routes, entries), surroundings);
  });
  problems.push(...denials);
  const services = routedServices(routes);
  const limitsOf = serviceLimits(services, gateway);
  const tls = listenerTls(gateway.TLS, ownTls(listener, gateway));
  const secrets = hostSecrets(services, listener, gateway);
  const isRouted = isHttpLike(protocol);
  const upstreams = isRouted
    ? httpUpstreams(gateway.Name, listener, routes, surroundings)
    : configuration.once([routes, 'upstreams'], () => tcpUpstreams(routes, surroundings));
  return {
    ...{ port, protocol, MaxRequestHeadersKB },
    // A listener for connections leads to one service.
    tls: !isRouted && secrets[0] ? { parameters: NO_PARAMETERS, ...tls, secret: secrets[0] } : tls,
    secrets: isRouted ? secrets : [],
    certificates: listenerCertificates(
      binding.Certificates ?? [],
      entries,
      secrets.flatMap(({ hosts }) => hosts),
    ),
    upstreams: upstreams.map((upstream) =>
      configuration.once([upstream, 'limited'], () => limited(upstream, limitsOf)),
    ),
  };
}

const NO_PARAMETERS = { TLSMinVersion: '', TLSMaxVersion: '', CipherSuites: null };

/** Any setting for TLS switches it on, also one for the whole gateway. */
function ownTls({ TLS }: Listener, gateway: ApiGateway): ApiGateway['TLS'] {
  const { Certificates, MinVersion, MaxVersion, CipherSuites, SDS } = TLS;
  const own = { SDS, TLSMinVersion: MinVersion, TLSMaxVersion: MaxVersion, CipherSuites };
  return { ...own, Enabled: Boolean(Certificates?.length) || [own, gateway.TLS].some(hasParameters) };
}

const hasParameters = ({ TLSMinVersion, TLSMaxVersion, CipherSuites }: ListenerTls['parameters']): boolean =>
  Boolean(TLSMinVersion || TLSMaxVersion || CipherSuites?.length);

function limited(upstream: HostUpstream, limitsOf: (service: StoredName) => UpstreamLimits | undefined): HostUpstream {
  const targets = [...upstream.targets].map(([id, target]) => {
    const limits = limitsOf(upstream.chain.targets.get(id)?.service ?? NO_NAME);
    return [id, limits ? withLimits(target, limits) : target] as const;
  });
  return targets.some(([, { limits }]) => limits) ? { ...upstream, targets: new Map(targets) } : upstream;
}

const withLimits = (target: UpstreamTarget, limits: UpstreamLimits): UpstreamTarget => ({
  ...target,
  limits,
  get endpoints() {
    return target.endpoints;
  },
});

/** The feature gate with which routes obey the `service-router` of a service. */
const ROUTING = 'api-gateway-upstream-routing';

const settingsFor = (Protocol: string): UpstreamSettings => ({ ...upstreamSettings.zero, Protocol });

function httpUpstreams(
  gateway: StoredName,
  listener: Listener,
  bound: readonly BoundRoute[],
  surroundings: Surroundings,
): readonly HostUpstream[] {
  const { configuration, sources, trust } = surroundings;
  const { entries } = configuration;
  const chains = configuration.once([bound, 'chains'], () => {
    const routes = bound.flatMap((route) => ('Rules' in route ? route : []));
    const request = { datacenter: sources.datacenter, trustDomain: trust.trustDomain };
    return hostChains({ gateway, listener, routes, obeysRouters: configuration.isOpen(ROUTING) }, request, entries);
  });
  const settings = settingsFor(listener.Protocol);
  const resolve = ({ host, chain }: HostChain): HostUpstream => ({
    ...upstreamOf({ id: resourceName(chain.service), settings }, chain, surroundings),
    hosts: [host],
  });
  return chains.map((one) => configuration.once([one, 'upstream'], () => resolve(one)));
}

const tcpUpstreams = (routes: readonly BoundRoute[], surroundings: Surroundings): readonly HostUpstream[] =>
  routes
    .flatMap((route) => ('Rules' in route ? [] : (route.Services ?? [])))
    .map(({ Name: service }) => ({
      ...resolveUpstream(
        {
          id: resourceName(service),
          service,
          datacenter: surroundings.sources.datacenter,
          settings: settingsFor('tcp'),
          gatewayMode: '',
        },
        surroundings,
      ),
      hosts: [],
    }));
