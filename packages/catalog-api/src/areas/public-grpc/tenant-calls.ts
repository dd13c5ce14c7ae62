import { instanceIn, markedNameOf, type LeaseKey } from '@tribune/model';
import type { CatalogApi, KvApi, KvTxnOp, LeaseApi, LeasedInstance } from '@tribune/protocol';
import { DEFAULT_NAME, localName, qualify, type Tenant } from '@tribune/tenancy';
import { registrationIn } from '../catalog/registration-tenant';
import { storedName, unmarked, type CallTenant } from './call-tenant';

/* These qualify the names in the requests of an application. The wire formats make the names in responses local again. */

const wholePartition = ({ partition }: Tenant): Tenant => ({ partition, namespace: DEFAULT_NAME });

export function catalogInTenant(catalog: CatalogApi, tenantOfCall: CallTenant): CatalogApi {
  return {
    async register({ checks = [], ...registration }) {
      const tenant = await tenantOfCall();
      unmarked('name', markedNameOf(registration.node, registration.service, ...checks));
      const complete = checks.map((check) => ({ ...check, checkId: check.checkId || check.name }));
      return catalog.register(registrationIn(tenant, { ...registration, checks: complete }));
    },
    async deregister({ node, serviceId, checkId, ...rest }) {
      const tenant = await tenantOfCall();
      return catalog.deregister({
        ...rest,
        node: storedName(wholePartition(tenant), 'node', node),
        serviceId: serviceId && storedName(tenant, 'service_id', serviceId),
        checkId: checkId && storedName(tenant, 'check_id', checkId),
      });
    },
    listServices: async (options) => catalog.listServices({ ...options, tenant: await tenantOfCall() }),
    listNodes: async (options) => catalog.listNodes({ ...options, tenant: wholePartition(await tenantOfCall(true)) }),
    async instances(query) {
      const tenant = await tenantOfCall(query.service === '');
      return catalog.instances({ ...query, tenant, service: storedName(tenant, 'service', query.service) });
    },
    executeQuery: async (execution) => catalog.executeQuery({ ...execution, tenant: await tenantOfCall() }),
    virtualAddress: async (service, peer) =>
      catalog.virtualAddress(storedName(await tenantOfCall(), 'service', service), peer),
    async listDatacenters() {
      await tenantOfCall(true);
      return catalog.listDatacenters();
    },
    async *watch(service, options, signal) {
      const tenant = await tenantOfCall(service === '');
      yield* catalog.watch(storedName(tenant, 'service', service), { ...options, tenant }, signal);
    },
    async *watchServices(options, signal) {
      yield* catalog.watchServices({ ...options, tenant: await tenantOfCall() }, signal);
    },
    async *watchNodes({ node, ...options }, signal) {
      const tenant = wholePartition(await tenantOfCall(true));
      yield* catalog.watchNodes({ ...options, tenant, node: node && storedName(tenant, 'node', node) }, signal);
    },
  };
}

export function kvInTenant(kv: KvApi, tenantOfCall: CallTenant): KvApi {
  const storedKey = async (key: string): Promise<string> => storedName(await tenantOfCall(), 'key', key);
  const storedPrefix = async (prefix: string): Promise<string> =>
    qualify(await tenantOfCall(), unmarked('prefix', prefix));
  return {
    get: async (key, options) => kv.get(await storedKey(key), options),
    history: async (request) => kv.history({ ...request, key: await storedKey(request.key) }),
    put: async (request) => kv.put({ ...request, key: await storedKey(request.key) }),
    delete: async (request) =>
      kv.delete({ ...request, key: await (request.prefix ? storedPrefix : storedKey)(request.key) }),
    list: async (request) => kv.list({ ...request, prefix: await storedPrefix(request.prefix) }),
    listKeys: async (request) => kv.listKeys({ ...request, prefix: await storedPrefix(request.prefix) }),
    async txn(operations, reason) {
      const tenant = await tenantOfCall();
      return kv.txn(
        operations.map((operation, at) => operationIn(tenant, operation, `ops[${at}].key`)),
        reason,
      );
    },
    async *watch(prefix, options, signal) {
      yield* kv.watch(await storedPrefix(prefix), options, signal);
    },
  };
}

function operationIn(tenant: Tenant, operation: KvTxnOp, field: string): KvTxnOp {
  const { verb, key } = operation;
  const isTree = verb === 'get-tree' || verb === 'delete-tree';
  return { ...operation, key: isTree ? qualify(tenant, unmarked(field, key)) : storedName(tenant, field, key) };
}

/** The results have local IDs, because a held lease is renewed with them. */
export function leasesInTenant(leases: LeaseApi, tenantOfCall: CallTenant): LeaseApi {
  const stored = async (key: LeaseKey): Promise<LeaseKey> => ({
    ...key,
    instance: storedName(await tenantOfCall(), 'id', key.instance),
  });
  const local = (leased: LeasedInstance): LeasedInstance => ({ ...leased, instance: localName(leased.instance) });
  return {
    async register(registration) {
      const tenant = await tenantOfCall();
      unmarked('name', markedNameOf(registration.service));
      return local(await leases.register({ ...registration, service: instanceIn(tenant, registration.service) }));
    },
    renew: async (key) => local(await leases.renew(await stored(key))),
    release: async (key, drainMs) => leases.release(await stored(key), drainMs),
  };
}
