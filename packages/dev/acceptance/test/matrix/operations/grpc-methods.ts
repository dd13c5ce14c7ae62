import { ADDRESS, BEARER_TOKEN } from '../fixture/objects';
import { signingRequest } from '../fixture/signing-request';
import type { Subject } from '../fixture/subject';
import { DNS_OVER_GRPC } from '../transports/dns';
import { XDS_OF_ENVOY, XDS_OF_GRPC_CLIENTS } from '../transports/xds';
import { does, like, needing, type Twins } from './twins';

const inService = (service: string, methods: Twins): Twins =>
  Object.fromEntries(Object.entries(methods).map(([method, twins]) => [`${service}/${method}`, twins]));

const key = ({ name }: Subject): object => ({ key: name });
const prefix = ({ name }: Subject): object => ({ prefix: name });
const service = ({ name }: Subject): object => ({ service: name });
const onePage = (): object => ({ pageSize: 10_000 });
const session = ({ ids }: Subject): object => ({ id: ids.session });
const lease = ({ name, ids }: Subject): object => ({ id: `${name}-leased`, lease: ids.lease });
const leased = ({ name }: Subject): object => ({ id: name, service: name, address: ADDRESS, ttlMs: 3_600_000 });

const OF_LOCKS = 'It needs contenders, which the simulator has in `grpc-applications.test.ts`.';
const OF_PEERS = 'Only peered clusters call it, with the secret of a peering.';

/** Client agents and servers have these. */
const OF_ALL_AGENTS: Twins = {
  ...inService('tribune.kv.v1.KV', {
    Get: [
      like('GET /v1/kv/{key}', key),
      like('GET /v1/kv/$/old?revision', ({ name, ids }) => ({ key: `${name}/old`, revision: ids.revision })),
      like('GET /v1/kv/$/canary', ({ name }) => ({ key: `${name}/canary` })),
    ],
    History: [
      like('GET /v1/kv/{key}?history', key),
      like('GET /v1/kv/$/old?history', ({ name }) => ({ key: `${name}/old` })),
    ],
    List: [like('GET /v1/kv/{key}?recurse', prefix), like('GET /v1/kv/?recurse'), like('GET /v1/kv/?recurse', onePage)],
    Watch: [like('GET /v1/watch?topic=kv:$', prefix)],
    Put: [does('PUT /v1/kv/{key}', ({ name, value }) => ({ key: name, value: btoa(value) }))],
    Delete: [does('DELETE /v1/kv/{key}', key)],
    Txn: [
      like('PUT /v1/txn', ({ name }) => ({ ops: [{ verb: 'GET_TREE', key: name }] })),
      does('PUT /v1/txn', ({ name, value }) => ({ ops: [{ verb: 'SET', key: name, value: btoa(value) }] })),
    ],
  }),
  ...inService('tribune.catalog.v1.Catalog', {
    ListServices: [like('GET /v1/catalog/services'), like('GET /v1/catalog/services', onePage)],
    ListNodes: [like('GET /v1/catalog/nodes'), needing(['node:read'], ({ name }) => ({ node: name }))],
    ListDatacenters: [like('GET /v1/catalog/datacenters')],
    Instances: [
      like('GET /v1/health/service/{service}', service),
      like('GET /v1/health/connect/{service}', ({ name }) => ({ service: name, connect: true })),
    ],
    ExecuteQuery: [like('GET /v1/query/{name}/execute', ({ name }) => ({ query: name }))],
    VirtualAddress: [needing(['service:read'], service)],
    Watch: [like('GET /v1/watch?topic=service:$', service)],
    WatchServices: [like('GET /v1/watch?topic=services')],
    WatchNodes: [like('GET /v1/catalog/nodes')],
    Register: [
      does('PUT /v1/catalog/register', ({ name }) => ({
        node: { node: name, address: ADDRESS },
        skipNodeUpdate: true,
        service: { service: name, port: 80 },
      })),
    ],
    Deregister: [does('PUT /v1/catalog/deregister', ({ name }) => ({ node: name, serviceId: name }))],
  }),
  ...inService('tribune.lease.v1.Leases', {
    Register: [does('PUT /v1/lease/register', leased)],
    Renew: [does('PUT /v1/lease/renew/{id}', lease)],
    Release: [does('PUT /v1/lease/release/{id}', lease)],
    Suspend: [does('PUT /v1/lease/renew/{id}', (subject) => ({ ...lease(subject), reason: 'a test' }))],
    Hold: [does('PUT /v1/lease/register', (subject) => ({ registration: leased(subject) }))],
  }),
  ...inService('tribune.session.v1.Sessions', {
    Create: [does('PUT /v1/session/create', ({ name }) => ({ node: name, ttlMs: 3_600_000 }))],
    Renew: [does('PUT /v1/session/renew/{id}', session)],
    Destroy: [does('PUT /v1/session/destroy/{id}', session)],
    Get: [like('GET /v1/session/info/{id}', session)],
    Lock: OF_LOCKS,
    Unlock: OF_LOCKS,
  }),
  ...inService('grpc.health.v1.Health', { Check: [needing([])], Watch: [needing([])] }),
};

const tenantOf = ({ naming }: Subject): object => naming;

const OF_DATAPLANES: Twins = {
  ...inService('hashicorp.consul.dataplane.DataplaneService', {
    GetSupportedDataplaneFeatures: [needing([])],
    GetEnvoyBootstrapParams: [
      needing(['service:read'], (s) => ({ nodeName: s.name, proxyId: `${s.name}-proxy`, ...tenantOf(s) })),
    ],
  }),
  ...inService('hashicorp.consul.serverdiscovery.ServerDiscoveryService', { WatchServers: [needing([])] }),
  ...inService('hashicorp.consul.connectca.ConnectCAService', {
    WatchRoots: [needing([])],
    Sign: [needing(['service:write'], (subject) => ({ csr: signingRequest(subject) }))],
  }),
  ...inService('hashicorp.consul.acl.ACLService', {
    Login: [does('POST /v1/acl/login', (s) => ({ authMethod: s.name, bearerToken: BEARER_TOKEN, ...tenantOf(s) }))],
    Logout: [does('POST /v1/acl/logout', ({ ids }) => ({ token: ids.login }))],
  }),
};

/** Every method on the public gRPC port. */
export const GRPC_METHODS: Twins = {
  ...OF_ALL_AGENTS,
  ...OF_DATAPLANES,
  [DNS_OVER_GRPC]: 'The checks of DNS call it.',
  [XDS_OF_ENVOY]: 'It takes several messages, which `other-reads.ts` sends.',
  [XDS_OF_GRPC_CLIENTS]: 'It takes several messages, which `other-reads.ts` sends.',
  ...inService('hashicorp.consul.internal.peerstream.PeerStreamService', {
    StreamResources: OF_PEERS,
    ExchangeSecret: OF_PEERS,
  }),
};
