import { schema } from '../description/json-schema';
import { serviceHealthRecord } from '../records/health';
import { json, operations } from '../description/operation';
import { CONSISTENCY, parameter, READ, UNCHANGED } from '../description/parameters';
import { queryMeta } from './query-meta';
import { preparedQuery } from '../requests/query';

const queryRecord = schema.titled('PreparedQuery', preparedQuery.schema());

const COMMON = { limitedAs: 'PreparedQuery', tenancy: 'none' } as const;

export const query = operations(COMMON, {
  'GET /v1/query': {
    atAgent: 'withoutAcls',
    summary: 'All prepared queries',
    needs: ['query:read'],
    query: READ,
    answer: json(schema.list(queryRecord)),
  },
  'POST /v1/query': {
    summary: 'Creates a prepared query',
    needs: ['query:write'],
    query: ['dc'],
    body: json(queryRecord),
    answer: json(schema.object({ ID: schema.string })),
  },
  'GET /v1/query/{id}': {
    atAgent: 'withoutAcls',
    hasAddresses: true,
    summary: 'A prepared query',
    needs: ['query:read'],
    query: READ,
    answer: json(schema.list(queryRecord)),
  },
  'GET /v1/query/{name}/execute': {
    atAgent: 'withoutAcls',
    hasAddresses: true,
    summary: 'The instances that a prepared query finds, by its name or id',
    needs: ['node:read', 'service:read'],
    query: [
      ...CONSISTENCY,
      'near',
      parameter('limit', 'The largest number of instances', schema.integer),
      parameter('connect', 'Finds the proxies of the service instead', schema.boolean),
    ],
    answer: json(
      schema.object(
        {
          Service: schema.string,
          Nodes: schema.list(serviceHealthRecord.printedSchema()),
          DNS: schema.object({ TTL: schema.string }),
          Datacenter: schema.string,
          PeerName: schema.string,
          Failovers: schema.integer,
          ...queryMeta,
        },
        { Partition: schema.string, Namespace: schema.string },
      ),
    ),
  },
  'GET /v1/query/{name}/explain': {
    atAgent: 'withoutAcls',
    hasAddresses: true,
    summary: 'The query that a name leads to, with templates filled in',
    needs: ['query:read'],
    query: CONSISTENCY,
    answer: json(schema.object({ Query: queryRecord, ...queryMeta })),
  },
  'PUT /v1/query/{id}': {
    summary: 'Replaces a prepared query',
    needs: ['query:write'],
    query: ['dc'],
    body: json(queryRecord),
  },
  'DELETE /v1/query/{id}': {
    summary: 'Deletes a prepared query',
    needs: ['query:write'],
    query: ['dc', UNCHANGED],
  },
  'OPTIONS /v1/query/{id}': { summary: 'The methods for a prepared query', answer: json(schema.object({})) },
});
