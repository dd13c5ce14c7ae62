import { schema } from '../description/json-schema';
import { nodeInfoRecord } from '../records/health';
import { json, operations } from '../description/operation';
import { flag, parameter, READ, required } from '../description/parameters';

const { string, boolean, integer, object, list, nullable } = schema;

const instanceHealthMembers = {
  Instances: object({ Passing: integer, Maintenance: integer, Warning: integer, Critical: integer }),
  Protected: schema.described('Unhealthy instances that responses keep, because too few others are healthy', integer),
  Reason: schema.titled(
    'HealthReason',
    object(
      { Node: string, CheckID: string, Name: string, Output: string },
      {
        Address: schema.described('Of the instance, in lists of services', string),
        Instances: schema.described('How many instances say the same, apart from numbers', integer),
        IsSidecar: schema.described('The instance is healthier than its sidecar proxy, whose checks say more', boolean),
      },
    ),
  ),
};

const summary = {
  Name: string,
  Datacenter: string,
  Tags: nullable(list(string)),
  Nodes: nullable(list(string)),
  ExternalSources: nullable(list(string)),
  InstanceCount: integer,
  ChecksPassing: integer,
  ChecksWarning: integer,
  ChecksCritical: integer,
  GatewayConfig: object({}, { AssociatedServiceCount: integer, Addresses: list(string) }),
  TransparentProxy: boolean,
  ConnectNative: boolean,
};
const TENANT = { Partition: string, Namespace: string };
const KIND = { Kind: string, ...TENANT };
const neighbours = list(
  object(
    {
      ...summary,
      Source: string,
      Intention: object({
        Allowed: boolean,
        DefaultAllow: boolean,
        HasExact: boolean,
        HasPermissions: boolean,
        ExternalSource: string,
      }),
    },
    KIND,
  ),
);
const counts = nullable(
  list(object({ Total: integer, Passing: integer, Warning: integer, Critical: integer }, { Name: string, ...TENANT })),
);

const COMMON = { limitedAs: 'Internal' } as const;

/** What Consul's web UI reads. It may change with each release of Consul. */
export const ui = operations(COMMON, {
  'GET /v1/internal/ui/services': {
    atAgent: 'withoutAcls',
    hasAnyNamespace: true,
    hasPeers: true,
    summary: 'Summaries of all services',
    needs: ['node:read', 'service:read'],
    query: [...READ, 'filter', parameter('health', 'Adds how many instances are in each state, and why', flag)],
    answer: json(
      list(
        object(
          { ...summary, ConnectedWithProxy: boolean, ConnectedWithGateway: boolean },
          { ...KIND, ...instanceHealthMembers, AIRole: schema.described('What it is for AI assistants', string) },
        ),
      ),
    ),
  },
  'GET /v1/internal/ui/nodes': {
    atAgent: 'withoutAcls',
    hasAnyNamespace: true,
    summary: 'All nodes with their service instances and checks',
    needs: ['node:read', 'service:read'],
    query: [...READ, 'filter'],
    answer: json(list(nodeInfoRecord.printedSchema())),
  },
  'GET /v1/internal/ui/node/{node}': {
    atAgent: 'withoutAcls',
    hasAnyNamespace: true,
    summary: 'A node with its service instances and checks',
    needs: ['node:read', 'service:read'],
    query: READ,
    answer: json(nodeInfoRecord.printedSchema()),
    others: { 404: { description: 'No such node' } },
  },
  'GET /v1/internal/ui/catalog-overview': {
    atAgent: 'withoutAcls',
    tenancy: 'none',
    summary: 'Numbers of healthy nodes, instances and checks',
    needs: ['operator:read'],
    query: READ,
    answer: json(object({ Nodes: counts, Services: counts, Checks: counts })),
  },
  'GET /v1/internal/ui/service-topology/{service}': {
    atAgent: 'withoutAcls',
    summary: 'The services that a service connects to, and those that connect to it',
    needs: ['node:read', 'service:read'],
    query: [...READ, required(parameter('kind', 'The kind of the service; empty for a plain one'))],
    answer: json(
      object({
        Protocol: string,
        TransparentProxy: boolean,
        Upstreams: nullable(neighbours),
        Downstreams: nullable(neighbours),
        FilteredByACLs: boolean,
      }),
    ),
  },
  'GET /v1/internal/ui/mesh-calls': {
    atAgent: 'withoutAcls',
    hasAnyNamespace: true,
    summary: 'All calls between services of the datacenter that proxies, gateways or intentions name',
    needs: ['intention:read', 'node:read', 'service:read'],
    query: READ,
    answer: json(
      object({
        Calls: list(
          object(
            {
              Source: string,
              Destination: string,
              Access: schema.described(
                '`some`: it depends on the request. `unknown`: the token may not read the intentions',
                schema.oneOf('allow', 'some', 'deny', 'unknown'),
              ),
              IsRegistered: schema.described(
                'A proxy or gateway names the call; otherwise only an intention does',
                boolean,
              ),
            },
            {
              SourcePartition: string,
              SourceNamespace: string,
              DestinationPartition: string,
              DestinationNamespace: string,
            },
          ),
        ),
        IsCut: schema.described('There are more than the 20,000 calls of this response', boolean),
      }),
    ),
  },
  'GET /v1/internal/ui/gateway-services-nodes/{gateway}': {
    atAgent: 'withoutAcls',
    summary: 'Summaries of the services behind a gateway',
    needs: ['node:read', 'service:read'],
    query: READ,
    answer: json(list(object(summary, KIND))),
  },
  'GET /v1/internal/ui/gateway-intentions/{gateway}': {
    atAgent: 'withoutAcls',
    summary: 'The intentions for the services behind a gateway',
    needs: ['service:read'],
    query: READ,
    answer: json(list(schema.titled('Intention', schema.record('Intention')))),
  },
  'GET /v1/internal/ui/exported-services': {
    atAgent: 'withoutAcls',
    summary: 'The services that a peer can use',
    needs: ['service:read'],
    query: [...READ, required(parameter('peer', 'The name of the peer'))],
    answer: json(list(object(summary, KIND))),
  },
  'GET /v1/internal/ui/metrics-proxy/{path}': {
    answeredBy: 'agent',
    tenancy: 'none',
    summary: 'The response of the metrics server in `ui_config.metrics_proxy`',
    needs: ['node:read', 'service:read'],
  },
});
