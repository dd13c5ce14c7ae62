import { ingressGateway, type GatewayService, type IngressGateway, type Stored } from '@tribune/config-entry';
import { ingressHost, isCoveredBy, resourceName, type ServiceInstance } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import { gatewayState, type GatewayState } from '../gateway/gateway-state';
import { servedBy } from '../gateway/served';
import { upstreamSettings } from '../registration/settings';
import type { Surroundings } from '../surroundings';
import type { Upstream, WantedUpstream } from '../upstream/upstream';
import { resolveAll } from '../upstream/upstreams';
import { gatewayLimits } from '../gateway/limits';
import { dnsNames } from '../gateway/dns-names';
import { listenerTls, secretOf, type ListenerTls, type SecretSource } from '../gateway/listener-tls';

export type IngressEntryListener = NonNullable<IngressGateway['Listeners']>[number];
export type IngressEntryService = NonNullable<IngressEntryListener['Services']>[number];

/** A service that an ingress gateway lets requests from outside of the mesh reach. */
export interface IngressUpstream extends Upstream {
  /** Names of hosts that stand for the service. */
  readonly hosts: readonly string[];
  readonly headers: Pick<IngressEntryService, 'RequestHeaders' | 'ResponseHeaders'>;
  /** A certificate for the hosts, in the place of that of the listener. */
  readonly secret: SecretSource | undefined;
}

export interface IngressListener {
  readonly port: number;
  readonly protocol: string;
  readonly tls: ListenerTls | undefined;
  readonly upstreams: readonly IngressUpstream[];
}

/** Lets requests from outside of the mesh in. */
export interface IngressGatewayState extends GatewayState {
  readonly kind: 'ingress-gateway';
  readonly listeners: readonly IngressListener[];
  /** By which clients verify its certificate. */
  readonly dnsNames: readonly string[];
}

export function ingressGatewayState(instance: ServiceInstance, surroundings: Surroundings): IngressGatewayState {
  const { configuration } = surroundings;
  const common = gatewayState(instance, surroundings);
  const stored = configuration.storedNamed(ingressGateway, instance.service);
  const wanted = stored ? configuration.once([stored, 'listeners'], () => wantedListeners(stored, surroundings)) : [];
  const found = wanted.map(({ upstreams, ...listener }) => ({ listener, ...resolveAll(upstreams, surroundings) }));
  const listeners = found.map(({ listener, upstreams }) => ({ ...listener, upstreams }));
  return {
    kind: 'ingress-gateway',
    ...common,
    listeners,
    dnsNames: dnsNames('ingress', listeners, surroundings.sources),
    problems: [...common.problems, ...found.flatMap(({ problems }) => problems)],
  };
}

interface WantedListener extends Omit<IngressListener, 'upstreams'> {
  readonly upstreams: readonly (WantedUpstream & Omit<IngressUpstream, keyof Upstream>)[];
}

function wantedListeners(stored: Stored<IngressGateway>, surroundings: Surroundings): readonly WantedListener[] {
  const { entry } = stored;
  const served = servedBy(stored, surroundings);
  return (entry.Listeners ?? []).map((listener) => ({
    port: listener.Port,
    protocol: listener.Protocol,
    tls: listenerTls(entry.TLS, listener.TLS),
    upstreams: served
      .filter(({ Port }) => Port === listener.Port)
      .map((row) => wantedUpstream(row, listener, entry, surroundings)),
  }));
}

function wantedUpstream(
  { Service, Hosts }: GatewayService,
  listener: IngressEntryListener,
  gateway: IngressGateway,
  { sources }: Surroundings,
): WantedUpstream & Omit<IngressUpstream, keyof Upstream> {
  const entry = serviceNamed(Service.Name, listener);
  return {
    id: resourceName(Service.Name),
    service: Service.Name,
    datacenter: sources.datacenter,
    settings: { ...upstreamSettings.zero, Protocol: listener.Protocol, ...gatewayLimits(entry, gateway.Defaults) },
    gatewayMode: '',
    hosts: Hosts?.length ? Hosts : [ingressHost(Service.Name)],
    headers: entry,
    secret: secretOf(entry, listener, gateway),
  };
}

const serviceNamed = (name: StoredName, { Services }: IngressEntryListener): IngressEntryService =>
  Services!.find((service) => service.Name === name) ?? Services!.find((service) => isCoveredBy(service.Name, name))!;
