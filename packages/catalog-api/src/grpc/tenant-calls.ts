import { leaseRegistrationIn, markedNameOf, type LeaseKey } from '@tribune/model';
import {
  unmarked,
  type CatalogApi,
  type KvApi,
  type KvTxnOp,
  type LeaseApi,
  type LeasedInstance,
  type LocalCalls,
} from '@tribune/protocol';
import { localName, partitionScope, qualify, type Local, type StoredName, type Tenant } from '@tribune/tenancy';
import { registrationIn } from '../core/catalog/registration';
import { storedName, type CallTenant } from './call-tenant';
import type { Forwarding } from './methods';

/* These qualify the names in the requests of an application. The wire formats make the names in responses local again. */

export function catalogInTenant(
  catalog: Forwarding<CatalogApi>,
  tenantOfCall: CallTenant,
): Forwarding<LocalCalls<CatalogApi>> {
  const inPartitionOfCall = <Query extends { readonly node?: string }>({ node, ...options }: Query) => {
    const tenant = partitionScope(tenantOfCall(true));
    return { ...options, tenant, node: node === undefined ? undefined : storedName(tenant, 'node', node) };
  };
  return {
    register({ checks = [], ...registration }) {
      const tenant = tenantOfCall();
      unmarked('name', markedNameOf(registration.node, registration.service, ...checks));
      const complete = checks.map((check) => ({ ...check, checkId: check.checkId || check.name }));
      return catalog.register(registrationIn(tenant, { ...registration, checks: complete }));
    },
    deregister({ node, serviceId, checkId, ...rest }) {
      const tenant = tenantOfCall();
      return catalog.deregister({
        ...rest,
        node: storedName(partitionScope(tenant), 'node', node),
        serviceId: serviceId === undefined ? undefined : storedName(tenant, 'service_id', serviceId),
        checkId: checkId === undefined ? undefined : storedName(tenant, 'check_id', checkId),
      });
    },
    listServices: (options) => catalog.listServices({ ...options, tenant: tenantOfCall() }),
    listNodes: (query = {}) => catalog.listNodes(inPartitionOfCall(query)),
    instances(query) {
      const tenant = tenantOfCall(query.service === '');
      return catalog.instances({ ...query, tenant, service: storedName(tenant, 'service', query.service) });
    },
    executeQuery: (execution) => catalog.executeQuery({ ...execution, tenant: tenantOfCall() }),
    virtualAddress: (service, peer) => catalog.virtualAddress(storedName(tenantOfCall(), 'service', service), peer),
    listDatacenters() {
      tenantOfCall(true);
      return catalog.listDatacenters();
    },
    watch(service, options, signal) {
      const tenant = tenantOfCall(service === '');
      return catalog.watch(storedName(tenant, 'service', service), { ...options, tenant }, signal);
    },
    watchServices(options, signal) {
      return catalog.watchServices({ ...options, tenant: tenantOfCall() }, signal);
    },
    watchNodes: (options, signal) => catalog.watchNodes(inPartitionOfCall(options), signal),
  };
}

export function kvInTenant(kv: Forwarding<KvApi>, tenantOfCall: CallTenant): Forwarding<LocalCalls<KvApi>> {
  const storedKey = (key: string): StoredName => storedName(tenantOfCall(), 'key', key);
  const storedPrefix = (prefix: string): StoredName => qualify(tenantOfCall(), unmarked('prefix', prefix));
  return {
    get: (key, options) => kv.get(storedKey(key), options),
    history: (request) => kv.history({ ...request, key: storedKey(request.key) }),
    put: (request) => kv.put({ ...request, key: storedKey(request.key) }),
    delete: (request) => kv.delete({ ...request, key: (request.prefix ? storedPrefix : storedKey)(request.key) }),
    list: (request) => kv.list({ ...request, prefix: storedPrefix(request.prefix) }),
    listKeys: (request) => kv.listKeys({ ...request, prefix: storedPrefix(request.prefix) }),
    txn(operations, reason) {
      const tenant = tenantOfCall();
      return kv.txn(
        operations.map((operation, at) => operationIn(tenant, operation, `ops[${at}].key`)),
        reason,
      );
    },
    watch(prefix, options, signal) {
      return kv.watch(storedPrefix(prefix), options, signal);
    },
  };
}

function operationIn(tenant: Tenant, operation: Local<KvTxnOp>, field: string): KvTxnOp {
  const { verb, key } = operation;
  const isTree = verb === 'get-tree' || verb === 'delete-tree';
  return { ...operation, key: isTree ? qualify(tenant, unmarked(field, key)) : storedName(tenant, field, key) };
}

/** The results have local IDs, because a held lease is renewed with them. */
export function leasesInTenant(leases: LeaseApi, tenantOfCall: CallTenant): LocalCalls<LeaseApi> {
  const stored = (key: Local<LeaseKey>): LeaseKey => ({
    ...key,
    instance: storedName(tenantOfCall(), 'id', key.instance),
  });
  const local = (leased: LeasedInstance): LeasedInstance => ({ ...leased, instance: localName(leased.instance) });
  return {
    async register(registration) {
      const tenant = tenantOfCall();
      unmarked('name', markedNameOf(registration.service));
      return local(await leases.register(leaseRegistrationIn(tenant, registration)));
    },
    renew: async (key) => local(await leases.renew(stored(key))),
    release: (key, drainMs) => leases.release(stored(key), drainMs),
    suspend: (key, reason) => leases.suspend(stored(key), reason),
  };
}
