import { settingIn, type Type } from '@tribune/http-api';
import { namedPort, partitionOfName, portNameOf, referredName } from '@tribune/model';
import { DEFAULT_TENANT, localName, qualify, qualifyLike, tenantOf, type StoredName } from '@tribune/tenancy';
import type { Entries } from './entries';
import { proxyDefaultsFor } from './kinds/proxy-defaults';
import {
  envoyExtension,
  expose,
  accessLogs,
  meshGateway,
  transparentProxy,
  upstreamConfig,
  type UpstreamConfig,
} from './kinds/proxy-settings';
import { serviceDefaults, type ServiceDefaults } from './kinds/service-defaults';
import type { InstanceRateLimits } from './kinds/service-rate-limits';
import { defaultsOf } from './named-ports';

type Json = Readonly<Record<string, unknown>>;

/** A proxy's registration, with the members that matter here, and others. */
export interface Proxy extends Json {
  readonly Mode?: string;
  readonly MeshGateway?: { readonly Mode?: string };
  readonly Config?: Json;
  readonly Upstreams?: readonly ProxyUpstream[];
}

export interface ProxyUpstream extends Json {
  readonly DestinationType?: string;
  readonly DestinationName?: string;
  readonly DestinationNamespace?: string;
  readonly DestinationPartition?: string;
  readonly DestinationPeer?: string;
  readonly DestinationPort?: string;
  readonly MeshGateway?: { readonly Mode?: string };
  readonly Config?: Json;
}

/** Settings of all upstreams of a proxy. */
const ALL = '*';

/**
 * The registration of a proxy with everything that it leaves open filled in from `proxy-defaults` and from the
 * `service-defaults` of its service. `service` is the one that the proxy stands for.
 */
export function withCentralConfig(service: StoredName, proxy: Proxy, entries: Entries): Proxy {
  const globals = proxyDefaultsFor(entries, service);
  const defaults = entries.get(serviceDefaults, service);
  const both = [defaults, globals].filter((entry) => entry !== undefined);
  const mode = proxy.Mode || firstText(both.map(({ Mode }) => Mode));
  const gatewayMode = proxy.MeshGateway?.Mode || firstText(both.map(({ MeshGateway }) => MeshGateway.Mode));
  const extensions = [...(globals?.EnvoyExtensions ?? []), ...(defaults?.EnvoyExtensions ?? [])];
  const ofService = configOf(defaults);
  const central = { ...withoutRespelled(globals?.Config ?? {}, ofService), ...ofService };
  return {
    ...proxy,
    EnvoyExtensions: extensions.length > 0 ? extensions.map((one) => envoyExtension.print(one, false)) : undefined,
    Mode: mode,
    Config: given(filled(proxy.Config, withoutRespelled(central, proxy.Config))),
    Upstreams: given(new Upstreams(entries, service, proxy, mode === 'transparent').all()),
    MeshGateway: gatewayMode === '' ? {} : { Mode: gatewayMode },
    Expose: filled(chosen(proxy.Expose), ...both.map(({ Expose }) => printed(expose, Expose))),
    TransparentProxy: given(
      filled(
        chosen(proxy.TransparentProxy),
        ...both.map(({ TransparentProxy }) => printed(transparentProxy, TransparentProxy)),
      ),
    ),
    AccessLogs: given(filled(chosen(proxy.AccessLogs), globals ? printed(accessLogs, globals.AccessLogs) : {})),
  };
}

/** Returns the stored name of the service that an upstream of `owner` leads to. Without tenants, its namespace means nothing. */
export function upstreamName(
  owner: StoredName,
  upstream: Pick<ProxyUpstream, 'DestinationName' | 'DestinationNamespace' | 'DestinationPartition'>,
  entries: Entries,
): StoredName {
  const { DestinationName: name = '', DestinationNamespace: Namespace, DestinationPartition: Partition } = upstream;
  return entries.hasTenants === false
    ? qualify(DEFAULT_TENANT, name)
    : referredName(owner, name, { Namespace, Partition });
}

/** Whether connections without a certificate of the mesh are allowed, too (`permissive`). */
export const mutualTlsMode = (service: StoredName, entries: Entries): string =>
  entries.get(serviceDefaults, service)?.MutualTLSMode || (proxyDefaultsFor(entries, service)?.MutualTLSMode ?? '');

/** How many requests each instance of the service accepts. */
export const rateLimitsOf = (service: StoredName, entries: Entries): InstanceRateLimits | undefined =>
  defaultsOf(entries, service)?.RateLimits?.InstanceLevel;

const firstText = (texts: readonly string[]): string => texts.find((text) => text !== '') ?? '';
const printed = <T>(type: Type<T>, value: T): Json => type.print(value, false) as Json;
const given = <T extends object>(value: T): T | undefined => (Object.keys(value).length === 0 ? undefined : value);

const isObject = (value: unknown): value is Json =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Settings in Go's structures: `false`, 0 and empty ones say the same as missing ones. */
const chosen = (settings: unknown): Json =>
  Object.fromEntries(
    Object.entries(settings ?? {}).filter(([, value]) => (Array.isArray(value) ? value.length > 0 : Boolean(value))),
  );

/** Members that are missing come from the next source, also inside of objects. */
function filled(own: Json | undefined, ...others: readonly Json[]): Json {
  const out: Record<string, unknown> = { ...own };
  for (const other of others)
    for (const [key, value] of Object.entries(other)) {
      const present = Object.hasOwn(out, key) ? out[key] : undefined;
      out[key] = isObject(present) && isObject(value) ? filled(present, value) : (present ?? value);
    }
  return out;
}

/** A setting also overrides a default whose name has other letter case. */
const withoutRespelled = (defaults: Json, own: Json | undefined): Json =>
  Object.fromEntries(Object.entries(defaults).filter(([name]) => settingIn(own, name) === own?.[name]));

/** What `service-defaults` say to the proxy of the service. */
function configOf(defaults: ServiceDefaults | undefined): Json {
  if (!defaults) return {};
  const config = {
    protocol: defaults.Protocol,
    balance_inbound_connections: defaults.BalanceInboundConnections,
    max_inbound_connections: Math.max(defaults.MaxInboundConnections, 0),
    local_connect_timeout_ms: Math.max(defaults.LocalConnectTimeoutMs, 0),
    local_request_timeout_ms: Math.max(defaults.LocalRequestTimeoutMs, 0),
    max_request_headers_kb: defaults.MaxRequestHeadersKB,
  };
  return Object.fromEntries(Object.entries(config).filter(([, value]) => value));
}

/** Settings of an upstream, by the names that proxies read. */
function upstreamSettings(config: UpstreamConfig): Json {
  const { MeshGateway, Limits, PassiveHealthCheck } = printed(upstreamConfig, config);
  const settings = {
    envoy_listener_json: config.EnvoyListenerJSON,
    envoy_cluster_json: config.EnvoyClusterJSON,
    protocol: config.Protocol,
    connect_timeout_ms: config.ConnectTimeoutMs,
    mesh_gateway: config.MeshGateway.Mode === '' ? undefined : MeshGateway,
    limits: Limits,
    passive_health_check: PassiveHealthCheck,
    balance_outbound_connections: config.BalanceOutboundConnections,
  };
  return Object.fromEntries(Object.entries(settings).filter(([, value]) => value));
}

const idOf = (name: string, peer: string): string => JSON.stringify([name, peer]);

/** The upstreams of one proxy: those that it registered, and with a transparent proxy those that entries mention. */
class Upstreams {
  private readonly gateway: Json;
  private readonly defaults: Json;
  private readonly overrides: ReadonlyMap<string, UpstreamConfig>;
  private readonly protocol: unknown;

  constructor(
    private readonly entries: Entries,
    private readonly owner: StoredName,
    private readonly proxy: Proxy,
    private readonly isTransparent: boolean,
  ) {
    const globals = proxyDefaultsFor(entries, owner);
    const service = entries.get(serviceDefaults, owner);
    const mode = service?.MeshGateway.Mode || globals?.MeshGateway.Mode || '';
    this.gateway = gatewayJson(mode);
    const { Defaults, Overrides } = service?.UpstreamConfig ?? {};
    const upstream = Defaults && { ...Defaults, MeshGateway: { Mode: Defaults.MeshGateway.Mode || mode } };
    this.defaults = { ...this.gateway, ...(upstream && upstreamSettings(upstream)) };
    this.overrides = new Map((Overrides ?? []).map((one) => [idOf(one.Name, one.Peer), one]));
    this.protocol = settingIn(globals?.Config, 'protocol');
  }

  all(): readonly ProxyUpstream[] {
    const own = (this.proxy.Upstreams ?? []).map((upstream) => this.merged(upstream));
    return this.isTransparent ? [...own, ...this.central()] : own;
  }

  private merged(upstream: ProxyUpstream): ProxyUpstream {
    const { DestinationType = '', DestinationPort = '', DestinationPeer = '' } = upstream;
    if (DestinationType !== '' && DestinationType !== 'service') return upstream;
    const { mesh_gateway: gateway, ...central } = this.settings(
      portNameOf(upstreamName(this.owner, upstream, this.entries), DestinationPort),
      DestinationPeer,
    );
    // The other cluster decides which protocol its services speak.
    if (DestinationPeer !== '') delete central.protocol;
    return {
      ...upstream,
      Config: given(filled(upstream.Config, withoutRespelled(central, upstream.Config))),
      MeshGateway: upstream.MeshGateway?.Mode ? upstream.MeshGateway : ((gateway as Json | undefined) ?? {}),
    };
  }

  /** The later ones win. */
  private settings(name: StoredName, peer: string): Record<string, unknown> {
    const port = namedPort(name);
    const override = this.overrides.get(idOf(name, peer)) ?? (port && this.overrides.get(idOf(port.service, peer)));
    const protocol = defaultsOf(this.entries, name)?.Protocol || undefined;
    return {
      ...(this.protocol ? { protocol: this.protocol } : {}),
      ...this.defaults,
      ...(protocol && !this.defaults.protocol ? { protocol } : {}),
      ...gatewayJson(this.proxy.MeshGateway?.Mode ?? ''),
      ...(override && upstreamSettings(override)),
    };
  }

  private central(): readonly ProxyUpstream[] {
    const own = new Set(
      (this.proxy.Upstreams ?? []).map((one) =>
        idOf(upstreamName(this.owner, one, this.entries), one.DestinationPeer ?? ''),
      ),
    );
    const forAll = { ...this.defaults, ...gatewayJson(this.proxy.MeshGateway?.Mode ?? '') };
    const named = [...this.overrides.values()]
      .filter(({ Name, Peer }) => !own.has(idOf(Name, Peer)))
      .map(({ Name, Peer }) => centralUpstream(Name, Peer, this.settings(Name, Peer)));
    return Object.keys(forAll).length === 0
      ? named
      : [...named, centralUpstream(qualifyLike(this.owner, ALL), '', forAll)];
  }
}

const gatewayJson = (mode: string): Json =>
  mode === '' ? {} : { mesh_gateway: meshGateway.print({ Mode: mode }, false) };

const centralUpstream = (name: StoredName, peer: string, config: Json): ProxyUpstream => ({
  DestinationType: '',
  DestinationNamespace: tenantOf(name).namespace,
  DestinationPartition: partitionOfName(name),
  ...(peer === '' ? {} : { DestinationPeer: peer }),
  DestinationName: localName(name),
  Datacenter: '',
  Config: config,
  MeshGateway: (config.mesh_gateway as Json | undefined) ?? {},
  CentrallyConfigured: true,
});
