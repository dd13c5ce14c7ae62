import { decodedName, DEFAULT_NAME, isQualified, localName, tenantOf, type StoredName } from '@tribune/tenancy';
import { hostNameOf } from './discovery/named-port';

/*
 * Envoy and other clusters know services by the names in this file, which are Consul's. Each function takes a stored name, and
 * returns a text without the marker. SPIFFE ids are in `identity.ts`.
 */

/** Some instances of a service. An empty subset stands for all of them. */
export interface MeshDestination {
  readonly service: StoredName;
  readonly subset: string;
  readonly datacenter: string;
}

/** The server names (SNI) of all services in a partition of a datacenter end with this name. */
export const partitionServerName = (partition: string, datacenter: string, trustDomain: string): string =>
  partition === DEFAULT_NAME
    ? `${datacenter}.internal.${trustDomain}`
    : `${partition}.${datacenter}.internal-v1.${trustDomain}`;

/** Callers ask for a service by this server name, which also names its Envoy cluster. */
export function serviceServerName({ service, subset, datacenter }: MeshDestination, trustDomain: string): string {
  const { partition, namespace } = tenantOf(service);
  return `${withSubset(service, subset)}.${namespace}.${partitionServerName(partition, datacenter, trustDomain)}`;
}

/** A peered cluster asks for a service by this server name. All arguments are those of the exporting cluster. */
export const peeredServerName = (service: StoredName, peer: string, trustDomain: string): string =>
  `${hostNameOf(service)}.${tenantLabels(service)}.${peer}.external.${trustDomain}`;

/** Returns the name of the peer in a {@link peeredServerName}. */
export function peerInServerName(name: string): string {
  const labels = name.split('.');
  return labels[labels.lastIndexOf('external') - 1] ?? '';
}

/** This names the Envoy cluster of an imported service. */
export const peerClusterName = (service: StoredName, peer: string, trustDomain: string): string =>
  `${peerStatisticsName(service, peer)}.external.${trustDomain}`;

/** Prepared queries belong to no tenant. */
export const queryServerName = (query: string, datacenter: string, trustDomain: string): string =>
  `${query}.${DEFAULT_NAME}.${datacenter}.query.${trustDomain}`;

/** This names the router or splitter of a service in a discovery chain. */
export const chainNodeName = (service: StoredName): string => `${localName(service)}.${tenantLabels(service)}`;

export const chainTargetId = ({ service, subset, datacenter }: MeshDestination, peer: string): string =>
  peer === ''
    ? `${withSubset(service, subset)}.${tenantLabels(service)}.${datacenter}`
    : `${chainNodeName(service)}.external.${peer}`;

export const statisticsName = (service: StoredName, datacenter: string): string =>
  `${chainNodeName(service)}.${datacenter}`;

export const peerStatisticsName = (service: StoredName, peer: string): string =>
  `${localName(service)}.${tenantOf(service).namespace}.${peer}`;

/** Listeners, routes and secrets are named `web` in the default tenant, and `partition/namespace/web` in others. */
export function resourceName(name: string): string {
  if (!isQualified(name)) return name;
  const { partition, namespace } = tenantOf(decodedName(name));
  return `${partition}/${namespace}/${localName(name)}`;
}

/** An ingress gateway serves a service for these hosts unless its entry names others. */
export function ingressHost(service: StoredName): string {
  const { namespace } = tenantOf(service);
  return `${hostNameOf(service)}.ingress.${namespace === DEFAULT_NAME ? '' : `${namespace}.`}*`;
}

const withSubset = (service: string, subset: string): string =>
  subset === '' ? localName(service) : `${subset}.${localName(service)}`;

function tenantLabels(name: StoredName): string {
  const { partition, namespace } = tenantOf(name);
  return `${namespace}.${partition}`;
}
