import { schema, type JsonSchema } from '../description/json-schema';
import { json, operations } from '../description/operation';
import { LASTING, parameter, READ } from '../description/parameters';
import { instanceRecord, serviceNodeRecord } from '../records/instance';
import { nodeRecord } from '../records/node';

const ofNode = <T>(services: JsonSchema<T>) =>
  schema.nullable(
    schema.object({ Node: schema.nullable(nodeRecord.printedSchema()), Services: schema.nullable(services) }),
  );
const INSTANCES = [
  ...READ,
  'tag',
  'node-meta',
  'near',
  'locality',
  'filter',
  'merge-central-config',
  'missing-permission',
] as const;

const COMMON = { limitedAs: 'Catalog', isDiscovery: true } as const;

export const catalog = operations(COMMON, {
  'PUT /v1/catalog/register': {
    dc: false,
    summary: 'Registers a node, a service instance on it and its checks',
    needs: ['node:write', 'service:write'],
    body: json(schema.record('CatalogRegistration')),
    answer: json(schema.boolean),
  },
  'PUT /v1/catalog/deregister': {
    dc: false,
    summary: 'Removes a node, or one service instance or check of it',
    needs: ['node:write'],
    query: [LASTING],
    body: json(schema.record('CatalogDeregistration')),
    answer: json(schema.boolean),
  },
  'GET /v1/catalog/datacenters': {
    dc: false,
    tenancy: 'none',
    summary: 'Names of the known datacenters, the local one first',
    answer: json(schema.list(schema.string)),
  },
  'GET /v1/catalog/nodes': {
    atAgent: 'replica',
    tenancy: 'partition',
    hasAddresses: true,
    summary: 'All nodes',
    needs: ['node:read'],
    query: [...READ, 'node-meta', 'near', 'filter'],
    answer: json(schema.list(nodeRecord.printedSchema())),
  },
  'GET /v1/catalog/prometheus/agents': {
    tenancy: 'partition',
    summary: "The nodes that have an agent, for Prometheus' HTTP service discovery",
    needs: ['node:read'],
    query: [...READ, parameter('port', "The port of the agents' HTTP API; 8501 by default", schema.integer)],
    answer: json(
      schema.list(schema.object({ targets: schema.list(schema.string), labels: schema.map(schema.string) })),
    ),
  },
  'GET /v1/catalog/services': {
    atAgent: 'replica',
    summary: 'Names of all services, each with its tags',
    needs: ['node:read', 'service:read'],
    query: [...READ, 'node-meta', 'filter'],
    answer: json(schema.map(schema.list(schema.string))),
  },
  'GET /v1/catalog/service/{service}': {
    atAgent: 'replica',
    hasPeers: true,
    hasAddresses: true,
    summary: 'The instances of a service',
    needs: ['node:read', 'service:read'],
    query: INSTANCES,
    answer: json(schema.list(serviceNodeRecord.printedSchema())),
  },
  'GET /v1/catalog/connect/{service}': {
    atAgent: 'replica',
    hasPeers: true,
    hasAddresses: true,
    summary: 'The instances through which a service is reached in the mesh, whatever their tags',
    needs: ['node:read', 'service:read'],
    query: INSTANCES,
    answer: json(schema.list(serviceNodeRecord.printedSchema())),
  },
  'GET /v1/catalog/node/{node}': {
    atAgent: 'replica',
    hasAddresses: true,
    summary: 'A node and its service instances, by their ids',
    needs: ['node:read', 'service:read'],
    query: [...READ, 'filter'],
    answer: json(ofNode(schema.map(instanceRecord.printedSchema()))),
  },
  'GET /v1/catalog/node-services/{node}': {
    atAgent: 'replica',
    hasAnyNamespace: true,
    hasAddresses: true,
    summary: 'A node and its service instances, as a list',
    needs: ['node:read', 'service:read'],
    query: [...READ, 'filter', 'merge-central-config'],
    answer: json(ofNode(schema.list(instanceRecord.printedSchema()))),
  },
  'GET /v1/catalog/gateway-services/{gateway}': {
    atAgent: 'withoutAcls',
    summary: 'The services behind a gateway',
    needs: ['service:read'],
    query: READ,
    answer: json(schema.list(schema.titled('GatewayService', schema.record('GatewayService')))),
  },
});
