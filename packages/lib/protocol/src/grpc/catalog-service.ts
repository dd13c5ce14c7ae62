import { shownName, type Tenancy } from '@tribune/tenancy';
import type { CatalogApi, InDatacenter, LocalCalls, WatchOptions } from '../api/catalog';
import { apiUnary } from './api-unary';
import type { Callers, CallSender } from './call-sender';
import * as wire from './catalog-wire';
import { listToWire } from './list-wire';
import type { CatalogProto, Implementation, Received } from './messages';
import { instanceBytes, nameBytes, nodeBytes } from './row-bytes';
import { serveWatch } from './watch-stream';
import { listPartToWire, partToWire, watchOptionsFromWire, withRemovals } from './watch-wire';
import { instanceKeyToWire } from './tenant-wire';

const watchOptions = ({
  datacenter,
  ...request
}: Received<CatalogProto['WatchServicesRequest']>): WatchOptions & InDatacenter => ({
  ...watchOptionsFromWire(request),
  ...wire.datacenterFromWire(datacenter),
});

/** `catalog.v1` over gRPC: converts requests, calls the {@link CatalogApi} of the caller's token, converts results. */
export function catalogService(
  apiFor: (token: string, sender?: CallSender) => LocalCalls<CatalogApi>,
  tenancy: Tenancy = { hasTenants: false },
  callers: Callers = 'applications',
): Implementation<CatalogProto['Catalog']> {
  const shown = (name: string): string => shownName(name, tenancy.hasTenants);
  return {
    register: apiUnary(async (request, token, sender) =>
      apiFor(token, withTenantOf(request, sender)).register(wire.registrationFromWire(request)),
    ),
    deregister: apiUnary(async (request, token, sender) =>
      apiFor(token, sender).deregister(wire.deregistrationFromWire(request)),
    ),
    listServices: apiUnary(async (request, token, sender) => {
      const list = await apiFor(token, sender).listServices(wire.listOptionsFromWire(request));
      return {
        ...listToWire(list),
        services: list.value.map(({ service, tags }) => ({ service: shown(service), tags })),
      };
    }),
    listNodes: apiUnary(async (request, token, sender) => {
      const list = await apiFor(token, sender).listNodes(wire.nodesQueryFromWire(request));
      return { ...listToWire(list), nodes: list.value.map(wire.listedNodeToWire) };
    }),
    instances: apiUnary(async (request, token, sender) => {
      const list = await apiFor(token, sender).instances(wire.instancesQueryFromWire(request));
      return { ...listToWire(list), instances: list.value.map(wire.instanceToWire) };
    }),
    executeQuery: apiUnary(async (request, token, sender) => {
      const {
        revision,
        value,
        hasNamesBelow = false,
        isFiltered,
      } = await apiFor(token, sender).executeQuery(wire.executionFromWire(request));
      const conditions = callers === 'agents' ? value?.conditions : undefined;
      return { revision, hasNamesBelow, filteredByAcls: isFiltered, ...wire.queryResultToWire(value), conditions };
    }),
    virtualAddress: apiUnary(async ({ service, peer }, token, sender) => ({
      address: await apiFor(token, sender).virtualAddress(service, peer),
    })),
    listDatacenters: apiUnary(async (_request, token, sender) => ({
      datacenters: await apiFor(token, sender).listDatacenters(),
      hasTenants: sender.tenant !== undefined,
    })),
    watch: (call) =>
      void serveWatch(
        call,
        ({ service, connect, kind, ...request }, signal, token, sender, relay) =>
          apiFor(token, sender).watch(
            service,
            { ...watchOptions(request), relay, connect, ...(kind && { kind }) },
            signal,
          ),
        instanceBytes,
        (part) => partToWire(withRemovals(part, instanceKeyToWire), 'instances', wire.instanceToWire),
      ),
    watchServices: (call) =>
      void serveWatch(
        call,
        (request, signal, token, sender, relay) =>
          apiFor(token, sender).watchServices({ ...watchOptions(request), relay }, signal),
        nameBytes,
        (part) => listPartToWire(withRemovals(part, shown), shown),
      ),
    watchNodes: (call) =>
      void serveWatch(
        call,
        ({ node, ...request }, signal, token, sender, relay) =>
          apiFor(token, sender).watchNodes(
            { ...watchOptions(request), relay, ...(node === '' ? {} : { node }) },
            signal,
          ),
        nodeBytes,
        (part) => listPartToWire(withRemovals(part, shown), wire.listedNodeToWire),
      ),
  };
}

/** The tenant in the records of a registration takes precedence over the metadata. */
function withTenantOf({ node, service }: Received<CatalogProto['RegisterRequest']>, sender: CallSender): CallSender {
  const partition = node?.partition || service?.partition || sender.tenant?.partition;
  return { ...sender, tenant: { partition, namespace: service?.namespace || sender.tenant?.namespace } };
}
