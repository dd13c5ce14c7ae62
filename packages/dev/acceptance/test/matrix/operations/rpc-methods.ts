import { MsgpackWriter } from '@tribune/formats/msgpack';
import type { OperationName } from '@tribune/http-api';
import { pack } from '@tribune/consul-rpc/testing';
import { BEARER_TOKEN, registration } from '../fixture/objects';
import { signingRequest } from '../fixture/signing-request';
import type { Subject } from '../fixture/subject';
import type { SealedRequest } from '../transports/consul-rpc';
import { deniedCaller, WRITE_SAMPLES } from './http-writes';
import { does, like, needing, type Twins, type WriteTwin } from './twins';

/** Most reads take their argument from one of these members, and ignore the others. */
export const usualMembers = ({ name, ids, accessor }: Subject): object => ({
  Key: name,
  Prefix: name,
  Node: name,
  Name: name,
  ServiceName: name,
  QueryIDOrName: name,
  AuthMethodName: name,
  Kind: 'service-router',
  SessionID: ids.session,
  QueryID: ids.query,
  IntentionID: ids.intention,
  PolicyID: ids.policy,
  PolicyIDs: [ids.policy],
  RoleID: ids.role,
  RoleIDs: [ids.role],
  BindingRuleID: ids.bindingRule,
  TokenID: accessor,
  AccessorIDs: [accessor],
});

const LIKE_GET: Readonly<Record<string, string>> = {
  'KVS.Get': 'kv/{key}',
  'KVS.List': 'kv/{key}?recurse',
  'KVS.ListKeys': 'kv/{key}?keys',
  'Session.Get': 'session/info/{id}',
  'Session.List': 'session/list',
  'Session.NodeSessions': 'session/node/{node}',
  'Catalog.ListDatacenters': 'catalog/datacenters',
  'Catalog.ListNodes': 'catalog/nodes',
  'Catalog.ListServices': 'catalog/services',
  'Catalog.ServiceList': 'catalog/services',
  'Catalog.ServiceNodes': 'catalog/service/{service}',
  'Catalog.NodeServices': 'catalog/node/{node}',
  'Catalog.NodeServiceList': 'catalog/node-services/{node}',
  'Health.ServiceNodes': 'health/service/{service}',
  'Health.ServiceChecks': 'health/checks/{service}',
  'Health.NodeChecks': 'health/node/{node}',
  'ConfigEntry.Get': 'config/service-router/$',
  'ConfigEntry.List': 'config/service-router',
  'ConnectCA.Roots': 'connect/ca/roots',
  'ConnectCA.ConfigurationGet': 'connect/ca/configuration',
  'DiscoveryChain.Get': 'discovery-chain/{service}',
  'Intention.Get': 'connect/intentions/{id}',
  'Intention.List': 'connect/intentions',
  'Coordinate.ListDatacenters': 'coordinate/datacenters',
  'Coordinate.ListNodes': 'coordinate/nodes',
  'Coordinate.Node': 'coordinate/node/{node}',
  'PreparedQuery.Get': 'query/{id}',
  'PreparedQuery.List': 'query',
  'PreparedQuery.Execute': 'query/{name}/execute',
  'PreparedQuery.Explain': 'query/{name}/explain',
  'ACL.TokenRead': 'acl/token/{accessor}',
  'ACL.TokenBatchRead': 'acl/token/{accessor}',
  'ACL.PolicyRead': 'acl/policy/{id}',
  'ACL.PolicyBatchRead': 'acl/policy/{id}',
  'ACL.PolicyList': 'acl/policies',
  'ACL.RoleRead': 'acl/role/{id}',
  'ACL.RoleBatchRead': 'acl/role/{id}',
  'ACL.RoleList': 'acl/roles',
  'ACL.AuthMethodRead': 'acl/auth-method/{name}',
  'ACL.AuthMethodList': 'acl/auth-methods',
  'ACL.BindingRuleRead': 'acl/binding-rule/{id}',
  'ACL.BindingRuleList': 'acl/binding-rules',
  'ACL.ReplicationStatus': 'acl/replication',
  'Internal.NodeDump': 'internal/ui/nodes',
  'Internal.NodeInfo': 'internal/ui/node/{node}',
  'Internal.CatalogOverview': 'internal/ui/catalog-overview',
  'Internal.ExportedPeeredServices': 'exported-services',
  'FederationState.List': 'internal/federation-states',
  'FederationState.ListMeshGateways': 'internal/federation-states/mesh-gateways',
  'Operator.RaftGetConfiguration': 'operator/raft/configuration',
  'Operator.AutopilotGetConfiguration': 'operator/autopilot/configuration',
  'Operator.AutopilotState': 'operator/autopilot/state',
  'Operator.ServerHealth': 'operator/autopilot/health',
  'Operator.Usage': 'operator/usage',
  'Status.Leader': 'status/leader',
  'Status.Peers': 'status/peers',
};

const INSTANCE = ['node:read', 'service:read'] as const;
const gateway = ({ name }: Subject): object => ({ ServiceName: `${name}-in` });
const matching = (Name: string): object => ({ Match: { Type: 'destination', Entries: [{ Name }] } });

const reads: Twins = {
  ...Object.fromEntries(Object.entries(LIKE_GET).map(([method, path]) => [method, [like(`GET /v1/${path}`)]])),
  'Txn.Read': [like('PUT /v1/txn', ({ name }) => ({ Ops: [{ KV: { Verb: 'get-tree', DirEnt: { Key: name } } }] }))],
  'Health.ChecksInState': [like('GET /v1/health/state/any', () => ({ State: 'any' }))],
  'Catalog.GatewayServices': [like('GET /v1/catalog/gateway-services/$-in', gateway)],
  'Catalog.VirtualIPForService': [needing(['service:read'])],
  'ConfigEntry.ListAll': [needing(['service:read'])],
  'ConfigEntry.ResolveServiceConfig': [
    needing(['service:read'], () => ({ UpstreamServiceNames: [{ ServiceName: { Name: 'pay' } }] })),
  ],
  'ConnectCA.Sign': [needing(['service:write'], (subject) => ({ CSR: signingRequest(subject) }))],
  'Intention.Match': [like('GET /v1/connect/intentions/match?by=destination&name=$', ({ name }) => matching(name))],
  'Intention.Check': [
    needing(['service:read'], ({ name }) => ({
      Check: { SourceName: 'caller', DestinationName: name, SourceType: 'consul' },
    })),
  ],
  'PreparedQuery.ExecuteRemote': [needing(INSTANCE, ({ name }) => ({ Query: { Service: { Service: name } } }))],
  'ACL.TokenList': [like('GET /v1/acl/tokens', () => ({ IncludeLocal: true, IncludeGlobal: true, ServiceName: '' }))],
  'ACL.PolicyResolve': [needing([])],
  'ACL.RoleResolve': [needing([])],
  'ACL.Authorize': [needing([], ({ name }) => ({ Requests: [{ Resource: 'key', Segment: name, Access: 'read' }] }))],
  'Internal.ServiceDump': [needing(INSTANCE)],
  'Internal.ServiceTopology': [needing(INSTANCE)],
  'Internal.ServiceGateways': [needing(INSTANCE)],
  'Internal.GatewayServiceDump': [needing(INSTANCE, gateway)],
  'Internal.GatewayIntentions': [
    like('GET /v1/internal/ui/gateway-intentions/$-in', ({ name }) => matching(`${name}-in`)),
  ],
  'Internal.IntentionUpstreams': [needing(['service:read'], () => ({ ServiceName: 'caller' }))],
  'Internal.IntentionUpstreamsDestination': [needing(['service:read'], () => ({ ServiceName: 'caller' }))],
  'Internal.PeeredUpstreams': [needing(['service:write'])],
  'Internal.ExportedServicesForPeer': [
    like('GET /v1/internal/ui/exported-services?peer=$', ({ name }) => ({ PeerName: name })),
  ],
  'FederationState.Get': [like('GET /v1/internal/federation-state/dc1', () => ({ TargetDatacenter: 'dc1' }))],
  'Status.Ping': [needing([])],
};

/** The request has the body of the HTTP sample, as a member or as a whole. */
const withBody = (name: OperationName, shape: (body: object, subject: Subject) => object = (body) => body): WriteTwin =>
  does(name, (subject) => shape(WRITE_SAMPLES[name]!.body!(subject) as object, subject));

function packed(...values: readonly unknown[]): Buffer {
  const writer = new MsgpackWriter();
  for (const value of values) pack(value, writer);
  return writer.finish();
}

/** Consul sends the kind of an entry before the request, both inside one byte string. */
const entry =
  (Op: string) =>
  ({ name }: Subject): SealedRequest => ({
    sealed: (members) => packed('service-defaults', { ...members, Op, Entry: { Name: name } }),
  });

const UNKNOWN_SERVER = { ID: '7d0c1f0e-51a6-4d5c-9a40-3c5a7f6b2e01', Address: '127.0.0.9:8300' };

const writes: Twins = {
  'KVS.Apply': [
    does('PUT /v1/kv/{key}', ({ name, value }) => ({ Op: 'set', DirEnt: { Key: name, Value: value } })),
    does('DELETE /v1/kv/{key}', ({ name }) => ({ Op: 'delete', DirEnt: { Key: name } })),
  ],
  'Txn.Apply': [
    does('PUT /v1/txn', ({ name, value }) => ({ Ops: [{ KV: { Verb: 'set', DirEnt: { Key: name, Value: value } } }] })),
  ],
  'Session.Apply': [
    does('PUT /v1/session/destroy/{id}', ({ ids }) => ({ Op: 'destroy', Session: { ID: ids.session } })),
  ],
  'Session.Renew': [does('PUT /v1/session/renew/{id}', usualMembers)],
  'Catalog.Register': [does('PUT /v1/catalog/register', ({ name }) => registration(name, { Service: name, Port: 80 }))],
  'Catalog.Deregister': [withBody('PUT /v1/catalog/deregister')],
  'Coordinate.Update': [withBody('PUT /v1/coordinate/update')],
  'ConfigEntry.Apply': [does('PUT /v1/config', entry('upsert'))],
  'ConfigEntry.Delete': [does('DELETE /v1/config/{kind}/{name}', entry('delete'))],
  'Intention.Apply': [
    does('POST /v1/connect/intentions', (subject) => ({ Op: 'create', Intention: deniedCaller(subject) })),
    does('DELETE /v1/connect/intentions/{id}', ({ ids }) => ({ Op: 'delete', Intention: { ID: ids.intention } })),
  ],
  'PreparedQuery.Apply': [
    withBody('POST /v1/query', (Query) => ({ Op: 'create', Query })),
    does('DELETE /v1/query/{id}', ({ ids }) => ({ Op: 'delete', Query: { ID: ids.query } })),
  ],
  'ACL.TokenSet': [withBody('PUT /v1/acl/token', (ACLToken) => ({ ACLToken, Create: true }))],
  'ACL.TokenClone': [
    does('PUT /v1/acl/token/{accessor}/clone', ({ accessor }) => ({ ACLToken: { AccessorID: accessor } })),
  ],
  'ACL.TokenDelete': [does('DELETE /v1/acl/token/{accessor}', usualMembers)],
  'ACL.PolicySet': [withBody('PUT /v1/acl/policy', (Policy) => ({ Policy }))],
  'ACL.PolicyDelete': [does('DELETE /v1/acl/policy/{id}', usualMembers)],
  'ACL.RoleSet': [withBody('PUT /v1/acl/role', (Role) => ({ Role }))],
  'ACL.RoleDelete': [does('DELETE /v1/acl/role/{id}', usualMembers)],
  'ACL.AuthMethodSet': [withBody('PUT /v1/acl/auth-method', (AuthMethod) => ({ AuthMethod }))],
  'ACL.AuthMethodDelete': [does('DELETE /v1/acl/auth-method/{name}', usualMembers)],
  'ACL.BindingRuleSet': [withBody('PUT /v1/acl/binding-rule', (BindingRule) => ({ BindingRule }))],
  'ACL.BindingRuleDelete': [does('DELETE /v1/acl/binding-rule/{id}', usualMembers)],
  'ACL.Login': [does('POST /v1/acl/login', ({ name }) => ({ Auth: { AuthMethod: name, BearerToken: BEARER_TOKEN } }))],
  'ACL.Logout': [does('POST /v1/acl/logout', () => ({}))],
  'ACL.BootstrapTokens': [does('PUT /v1/acl/bootstrap', () => ({}))],
  'ConnectCA.ConfigurationSet': [withBody('PUT /v1/connect/ca/configuration', (Config) => ({ Config }))],
  'Internal.EventFire': [
    does('PUT /v1/event/fire/{name}', ({ name, accessor }) => ({
      Name: name,
      Payload: packed({ ID: accessor, n: name }),
    })),
  ],
  'Internal.KeyringOperation': [withBody('POST /v1/operator/keyring', (body) => ({ ...body, Operation: 'install' }))],
  'Internal.AssignManualServiceVIPs': [withBody('PUT /v1/internal/service-virtual-ip')],
  'Operator.AutopilotSetConfiguration': [
    does('PUT /v1/operator/autopilot/configuration', () => ({ CAS: true, Config: { ModifyIndex: 1 } })),
  ],
  'Operator.RaftRemovePeerByID': [does('DELETE /v1/operator/raft/peer', () => UNKNOWN_SERVER)],
  'Operator.RaftRemovePeerByAddress': [does('DELETE /v1/operator/raft/peer', () => UNKNOWN_SERVER)],
};

const OF_SECONDARIES = 'Only the servers of a secondary datacenter call it.';

/** Every method that Consul's agents can call on a server's RPC port. */
export const RPC_METHODS: Twins = {
  ...reads,
  ...writes,
  'ConnectCA.SignIntermediate': OF_SECONDARIES,
  'FederationState.Apply': OF_SECONDARIES,
};
