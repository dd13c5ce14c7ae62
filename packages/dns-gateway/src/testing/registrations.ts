import type { HealthCheck, JsonObject, ServiceAddress, Unindexed, Weights } from '@tribune/model';
import type { CatalogRegistration } from '@tribune/protocol';
import { inDefaultTenant } from '@tribune/tenancy';

export interface Registered {
  readonly node?: string;
  readonly nodeAddress?: string;
  readonly nodeMeta?: Readonly<Record<string, string>>;
  readonly nodeTaggedAddresses?: Readonly<Record<string, string>>;
  readonly id?: string;
  readonly tags?: readonly string[];
  readonly address?: string;
  readonly taggedAddresses?: Readonly<Record<string, ServiceAddress>>;
  readonly port?: number;
  readonly weights?: Weights;
  readonly proxyFor?: string;
  /** Statuses of the instance's checks. */
  readonly checks?: readonly string[];
}

/** A registration with every field at a value that tests need not name. */
export function registration(service: string, given: Registered = {}): CatalogRegistration {
  const { node = 'n1', id = service } = given;
  const proxy: JsonObject | null = given.proxyFor ? { DestinationServiceName: given.proxyFor } : null;
  return {
    ...nodeRegistration(node, given.nodeAddress ?? '10.0.0.1', given.nodeMeta, given.nodeTaggedAddresses),
    service: {
      id: inDefaultTenant(id),
      service: inDefaultTenant(service),
      kind: proxy ? 'connect-proxy' : '',
      tags: given.tags ?? [],
      address: given.address ?? '',
      port: given.port ?? 80,
      taggedAddresses: given.taggedAddresses ?? null,
      meta: null,
      weights: given.weights ?? { passing: 1, warning: 1 },
      enableTagOverride: false,
      proxy,
      connectNative: false,
    },
    checks: (given.checks ?? []).map((status, i) => check(node, `${id}-${i}`, status, id, service)),
  };
}

export function nodeRegistration(
  node: string,
  address: string,
  meta: Readonly<Record<string, string>> | null = null,
  taggedAddresses: Readonly<Record<string, string>> | null = null,
): CatalogRegistration {
  return { node: { id: '', node: inDefaultTenant(node), address, datacenter: 'dc1', taggedAddresses, meta } };
}

export function check(
  node: string,
  checkId: string,
  status: string,
  serviceId: string,
  serviceName: string,
): Unindexed<HealthCheck> {
  return {
    node: inDefaultTenant(node),
    checkId: inDefaultTenant(checkId),
    name: checkId,
    status,
    notes: '',
    output: '',
    serviceId: inDefaultTenant(serviceId),
    serviceName: inDefaultTenant(serviceName),
    serviceTags: null,
    type: '',
    definition: {},
  };
}
