import { DEFAULT_TENANT, inDefaultTenant, qualify, type StoredName } from '@tribune/tenancy';
import type { CatalogApi, LocalCalls } from '../api/catalog';
import type { ApiCaller } from '../grpc/api-unary';
import * as wire from '../grpc/catalog-wire';
import { openClient } from '../grpc/channel';
import { listFromWire, resultFromWire } from '../grpc/list-wire';
import type { CatalogProto, Received } from '../grpc/messages';
import { safeFromWire, type Uint64 } from '../grpc/wire-fields';
import { readWatch } from '../grpc/watch-stream';
import { listPartFromWire, partFromWire, watchOptionsToWire, withRemovals } from '../grpc/watch-wire';
import { instanceKeyFromWire } from '../grpc/tenant-wire';
import { withStoredNames } from './stored-names';
import { callerIn, type ApiClientSettings } from './tenant-caller';

export type { ApiClientSettings };

type Stub = InstanceType<CatalogProto['Catalog']>;

const revisionOf = ({ revision }: { revision: Uint64 }): number => safeFromWire(revision, 'revision');

/** Lists of names come without their tenant, which {@link withStoredNames} adds. */
const sentName = (name: string): StoredName => qualify(DEFAULT_TENANT, name);

/** The {@link CatalogApi} of another process. Reconnects by itself; a broken watch throws and must be restarted. */
export function connectCatalog(settings: ApiClientSettings): LocalCalls<CatalogApi> & { close(): void } {
  const stub = openClient<Stub>('tribune.catalog.v1.Catalog', settings);
  const catalog = settings.tenant
    ? callsOf(stub, callerIn(stub, settings))
    : (withStoredNames((tenant) => callsOf(stub, callerIn(stub, settings, tenant))) as LocalCalls<CatalogApi>);
  return { ...catalog, close: () => stub.close() };
}

function callsOf(stub: Stub, caller: ApiCaller<CatalogProto['Catalog']>): LocalCalls<CatalogApi> {
  return {
    async register(registration) {
      return { revision: revisionOf(await caller.write('register', wire.registrationToWire(registration))) };
    },
    async deregister(deregistration) {
      return { revision: revisionOf(await caller.write('deregister', wire.deregistrationToWire(deregistration))) };
    },
    async listServices(options = {}) {
      const request = wire.listOptionsToWire(options);
      const response = await caller.read('listServices', request);
      const value = response.services.map((one) => ({ ...one, service: inDefaultTenant(one.service) }));
      return listFromWire(response, value);
    },
    async listNodes(query = {}) {
      const request = wire.nodesQueryToWire(query);
      const response = await caller.read('listNodes', request);
      return listFromWire(response, response.nodes.map(wire.listedNodeFromWire));
    },
    async instances(query) {
      const request = wire.instancesQueryToWire(query);
      const response = await caller.read('instances', request);
      return listFromWire(response, response.instances.map(wire.instanceFromWire));
    },
    async executeQuery(execution) {
      const request = wire.executionToWire(execution);
      const response = await caller.read('executeQuery', request);
      const { hasNamesBelow } = response;
      return {
        ...resultFromWire(response, wire.queryResultFromWire(response)),
        ...(hasNamesBelow && { hasNamesBelow }),
      };
    },
    async virtualAddress(service, peer) {
      return (await caller.read('virtualAddress', { service, peer })).address;
    },
    async listDatacenters() {
      const response = await caller.read('listDatacenters', {});
      return response.datacenters;
    },
    watch(service, { connect = false, kind = '', datacenter = '', ...options }, signal) {
      const request = { service, connect, kind, datacenter, ...watchOptionsToWire(options) };
      const open = () => caller.limited(stub.watch(request, caller.metadata()));
      const fromWire = (event: Received<CatalogProto['WatchEvent']>) =>
        withRemovals(partFromWire(event, 'instances', wire.instanceFromWire), instanceKeyFromWire);
      return readWatch(open, fromWire, signal, options.relay);
    },
    watchServices({ datacenter = '', ...options }, signal) {
      const open = () =>
        caller.limited(stub.watchServices({ datacenter, ...watchOptionsToWire(options) }, caller.metadata()));
      return readWatch(
        open,
        (event) => withRemovals(listPartFromWire(event, sentName), sentName),
        signal,
        options.relay,
      );
    },
    watchNodes({ node = '', datacenter = '', ...options }, signal) {
      const open = () =>
        caller.limited(stub.watchNodes({ node, datacenter, ...watchOptionsToWire(options) }, caller.metadata()));
      return readWatch(
        open,
        (event) => withRemovals(listPartFromWire(event, wire.listedNodeFromWire), sentName),
        signal,
        options.relay,
      );
    },
  };
}
