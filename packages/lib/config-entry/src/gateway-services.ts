import {
  bool,
  int,
  list,
  localText,
  omitEmpty,
  record,
  safeUint64,
  tenantFields,
  text,
  unselected,
  type ValueOf,
} from '@tribune/http-api';
import { isCoveredBy, isWildcard, namedPort } from '@tribune/model';
import { NO_NAME, type StoredName } from '@tribune/tenancy';
import type { Entries } from './entries';
import { boundRoutes, servicesOfRoute } from './api-gateway/services-of-route';
import { nameText, type Stored } from './kind';
import type { ApiGateway } from './kinds/api-gateway';
import { boundApiGateway } from './kinds/bound-api-gateway';
import type { IngressGateway } from './kinds/ingress-gateway';
import { defaultProtocol, proxyDefaultsFor } from './kinds/proxy-defaults';
import { defaultsOf } from './named-ports';
import { serviceDefaults } from './kinds/service-defaults';
import type { TerminatingGateway } from './kinds/terminating-gateway';
import { nameKey } from './name';

const shownNameText: typeof nameText = { ...localText, zero: NO_NAME, read: nameText.read };

export const serviceNameRecord = record('ServiceName', { Name: shownNameText, ...tenantFields('Name') });

/** A service behind a gateway, as `/v1/catalog/gateway-services` shows it. */
export const gatewayServiceRecord = record('GatewayService', {
  Gateway: serviceNameRecord,
  Service: serviceNameRecord,
  GatewayKind: text,
  Port: omitEmpty(int),
  Protocol: omitEmpty(text),
  Hosts: omitEmpty(list(text)),
  CAFile: omitEmpty(text),
  CertFile: omitEmpty(text),
  KeyFile: omitEmpty(text),
  SNI: omitEmpty(text),
  FromWildcard: omitEmpty(bool),
  ServiceKind: omitEmpty(text),
  CreateIndex: unselected(safeUint64),
  ModifyIndex: unselected(safeUint64),
  AutoHostRewrite: omitEmpty(bool),
});

export type GatewayService = ValueOf<typeof gatewayServiceRecord>;

/** A service of the catalog that is neither a proxy nor a gateway. */
export interface RegisteredService {
  readonly name: StoredName;
  /** Has an instance with a proxy, or one that needs none. */
  readonly isInMesh: boolean;
  /** Has an instance that does not speak the mesh's protocol by itself. */
  readonly isPlain: boolean;
  /** Raft index at which its first instance was registered. */
  readonly createIndex: number;
}

type Services = readonly Pick<RegisteredService, 'name' | 'createIndex'>[];

export type LinkedGateway = IngressGateway | TerminatingGateway | ApiGateway;

/** The services behind a gateway. A wildcard stands for all services that the gateway can serve. */
export function gatewayServices(
  gateway: Stored<LinkedGateway>,
  entries: Entries,
  services: readonly RegisteredService[],
): readonly GatewayService[] {
  const candidates = services.filter(({ name }) => name !== 'consul');
  return [...rowsOf(gateway, entries, candidates)].sort(
    (a, b) => byText(a.Service.Name, b.Service.Name) || a.Port - b.Port,
  );
}

function rowsOf(
  gateway: Stored<LinkedGateway>,
  entries: Entries,
  services: readonly RegisteredService[],
): readonly GatewayService[] {
  const { entry } = gateway;
  if (!('Listeners' in entry)) return terminatingRows({ ...gateway, entry }, entries, services);
  return 'Status' in entry
    ? apiRows({ ...gateway, entry }, entries, services)
    : ingressRows({ ...gateway, entry }, entries, services);
}

const byText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/** Whether this is one of the services, or a named port of one. */
const isAmong = (services: ReadonlySet<string>, name: StoredName): boolean =>
  services.has(nameKey(name)) || services.has(nameKey(namedPort(name)?.service ?? name));

const rowOf = ({ entry, modifyIndex }: Stored, given: Partial<GatewayService>): GatewayService => ({
  ...gatewayServiceRecord.zero,
  Gateway: { Name: entry.Name },
  GatewayKind: entry.Kind,
  CreateIndex: modifyIndex,
  ModifyIndex: modifyIndex,
  ...given,
});

function ingressRows(
  gateway: Stored<IngressGateway>,
  entries: Entries,
  services: readonly RegisteredService[],
): readonly GatewayService[] {
  return (gateway.entry.Listeners ?? []).flatMap(({ Port, Protocol, Services }) => {
    const rows = (Services ?? []).map(({ Name, Hosts }) =>
      rowOf(gateway, { Service: { Name }, Port, Protocol, Hosts }),
    );
    return withoutWildcard(rows, () =>
      services.filter(({ name, isInMesh }) => isInMesh && protocolOf(entries, name) === Protocol),
    );
  });
}

/** The registered services to which the routes of an API gateway lead. */
function apiRows(
  gateway: Stored<ApiGateway>,
  entries: Entries,
  services: readonly RegisteredService[],
): readonly GatewayService[] {
  const registered = new Set(services.map(({ name }) => nameKey(name)));
  const bound = entries.get(boundApiGateway, gateway.entry.Name)?.Listeners ?? [];
  return (gateway.entry.Listeners ?? []).flatMap(({ Name: listener, Port, Protocol }) => {
    const hostsOf = new Map<StoredName, readonly string[]>();
    for (const route of boundRoutes(bound.find((one) => one.Name === listener)?.Routes, entries)) {
      const hosts = 'Rules' in route ? (route.Hostnames ?? []) : [];
      for (const service of servicesOfRoute(route))
        hostsOf.set(service, [...new Set([...(hostsOf.get(service) ?? []), ...hosts])]);
    }
    return [...hostsOf]
      .filter(([Name]) => isAmong(registered, Name))
      .map(([Name, Hosts]) => rowOf(gateway, { Service: { Name }, Port, Protocol, Hosts }));
  });
}

/** The protocol that a service speaks. Defaults of the service count even if they name none. */
export function protocolOf(entries: Entries, service: StoredName): string {
  const defaults = defaultsOf(entries, service);
  const proxies = proxyDefaultsFor(entries, service);
  return (defaults ? defaults.Protocol : proxies && defaultProtocol(proxies))?.toLowerCase() || 'tcp';
}

function terminatingRows(
  gateway: Stored<TerminatingGateway>,
  entries: Entries,
  services: readonly RegisteredService[],
): readonly GatewayService[] {
  const registered = new Set(services.map(({ name }) => nameKey(name)));
  const kindOf = (name: StoredName): string => {
    if (isAmong(registered, name)) return 'service';
    return entries.get(serviceDefaults, name)?.Destination ? 'destination' : '';
  };
  const rows = (gateway.entry.Services ?? []).map(({ Name, CAFile, CertFile, KeyFile, SNI, DisableAutoHostRewrite }) =>
    rowOf(gateway, { Service: { Name }, CAFile, CertFile, KeyFile, SNI, AutoHostRewrite: !DisableAutoHostRewrite }),
  );
  const external = (): Services =>
    entries
      .ofKind(serviceDefaults)
      .filter(({ Name, Destination }) => Destination && !registered.has(nameKey(Name)))
      .map(({ Name }) => ({ name: Name, createIndex: 0 }));
  return withoutWildcard(rows, () => [...services.filter(({ isPlain }) => isPlain), ...external()]).map((row) => ({
    ...row,
    ServiceKind: kindOf(row.Service.Name),
  }));
}

/** A service that is named itself takes nothing from the wildcard. */
function withoutWildcard(rows: readonly GatewayService[], servicesOf: () => Services): readonly GatewayService[] {
  const named = rows.filter(({ Service }) => !isWildcard(Service.Name));
  const wildcards = rows.filter(({ Service }) => isWildcard(Service.Name));
  if (wildcards.length === 0) return named;
  const names = new Set(named.map(({ Service }) => nameKey(Service.Name)));
  const matched = servicesOf().flatMap(({ name, createIndex }) => {
    const wildcard = wildcards.find(({ Service }) => isCoveredBy(Service.Name, name));
    if (!wildcard || names.has(nameKey(name))) return [];
    const index = Math.max(createIndex, wildcard.CreateIndex);
    return { ...wildcard, Service: { Name: name }, FromWildcard: true, CreateIndex: index, ModifyIndex: index };
  });
  return [...named, ...matched];
}
