import {
  accessLogs,
  expose,
  meshGateway,
  nameText,
  transparentProxy,
  upstreamName,
  withCentralConfig,
  type Entries,
  type Proxy,
} from '@tribune/config-entry';
import { bool, int, list, MapReading, record, text, type ValueOf } from '@tribune/http-api';
import { proxyDestination, type ServiceInstance } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import type { Configuration } from '../configuration';
import { proxySettings, upstreamSettings } from './settings';

const upstream = record('Upstream', {
  /** Empty or `service`, or `prepared_query`. */
  DestinationType: text,
  /** In a {@link Registration}, that of a service is qualified. */
  DestinationName: nameText,
  DestinationNamespace: text,
  DestinationPartition: text,
  DestinationPeer: text,
  /** A named port of the service. */
  DestinationPort: text,
  Datacenter: text,
  LocalBindAddress: text,
  LocalBindPort: int,
  LocalBindSocketPath: text,
  LocalBindSocketMode: text,
  MeshGateway: meshGateway,
  Config: upstreamSettings,
  /** From configuration entries, not from the registration. */
  CentrallyConfigured: bool,
});
export type RegisteredUpstream = ValueOf<typeof upstream>;

const localPort = record('ServicePort', { Name: text, Port: int, Default: bool });

const type = record('ConnectProxyConfig', {
  DestinationServiceName: text,
  LocalServiceAddress: text,
  LocalServicePort: int,
  LocalServicePorts: list(localPort),
  LocalServiceSocketPath: text,
  Mode: text,
  Config: proxySettings,
  Upstreams: list(upstream),
  MeshGateway: meshGateway,
  Expose: expose,
  TransparentProxy: transparentProxy,
  AccessLogs: accessLogs,
});
export type AccessLogs = ValueOf<typeof accessLogs>;

/** How a proxy or gateway is registered, with what it leaves open filled in from configuration entries. */
export interface Registration extends ValueOf<typeof type> {
  /** The service that it presents itself as. */
  readonly identity: StoredName;
  /** Values that have no effect because they are wrong. */
  readonly problems: readonly string[];
}

/** The proxies of a service mostly differ only in the instance that they stand for. They then share one object. */
export function registrationOf(instance: ServiceInstance, configuration: Configuration): Registration {
  const given = configuration.once([instance, 'given'], () => {
    const { DestinationServiceID: _id, ...proxy } = (instance.proxy ?? {}) as Proxy;
    return configuration.shared({ identity: identityOf(instance), proxy });
  });
  return configuration.once([given, 'registration'], () => {
    const { identity, proxy } = given;
    const { entries } = configuration;
    const reading = new MapReading();
    const values = type.read(withCentralConfig(identity, proxy, entries), reading);
    const Upstreams = configuration.hasTenants
      ? (values.Upstreams?.map((one) => qualifiedUpstream(one, identity, entries)) ?? null)
      : values.Upstreams;
    return { ...values, Upstreams, identity, problems: reading.problems };
  });
}

/** Prepared queries belong to no tenant, and `*` has the settings of all other upstreams. */
const qualifiedUpstream = (one: RegisteredUpstream, identity: StoredName, entries: Entries): RegisteredUpstream =>
  isService(one) && one.DestinationName !== '*'
    ? { ...one, DestinationName: upstreamName(identity, one, entries) }
    : one;

export const isService = ({ DestinationType }: RegisteredUpstream): boolean =>
  ['', 'service'].includes(DestinationType);

/** The service that a proxy or gateway presents itself as. */
export const identityOf = ({ kind, service, proxy }: ServiceInstance): StoredName =>
  kind === 'connect-proxy' ? proxyDestination({ service, proxy }) : service;
