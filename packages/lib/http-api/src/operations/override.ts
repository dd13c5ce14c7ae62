import { schema } from '../description/json-schema';
import { json, operations } from '../description/operation';
import { parameter, READ } from '../description/parameters';
import { overrideRequest } from '../requests/override';

const overrideSchema = schema.titled(
  'Override',
  schema.object({
    ServiceID: schema.string,
    Maintenance: schema.nullable(schema.boolean),
    Drain: schema.boolean,
    DrainUntil: schema.string,
    Weight: schema.nullable(schema.integer),
    Reason: schema.string,
    Removed: schema.boolean,
    ModifyIndex: schema.integer,
  }),
);

const body = json(overrideRequest.schema());
const query = [
  parameter(
    'cas',
    'Fails with 409 unless the override still has this `ModifyIndex`; 0: unless there is none',
    schema.uint64,
  ),
] as const;
const answer = json(schema.boolean);

const COMMON = { limitedAs: 'Catalog', isDiscovery: true } as const;

export const override = operations(COMMON, {
  'PUT /v1/catalog/instance/{node}/{service}': {
    summary: 'Sets maintenance, drain or weight of a service instance, whatever its agent says',
    needs: ['service:write'],
    body,
    query,
    answer,
  },
  'DELETE /v1/catalog/instance/{node}/{service}': {
    summary: 'Returns a service instance to what its agent says, also after a removal',
    needs: ['service:write'],
    query,
    answer,
  },
  'PUT /v1/catalog/node/{node}': {
    summary: 'Sets maintenance, drain or weight of a node and everything on it',
    needs: ['node:write'],
    body,
    query,
    answer,
  },
  'DELETE /v1/catalog/node/{node}': {
    summary: 'Returns a node to what its agent says, also after a removal',
    needs: ['node:write'],
    query,
    answer,
  },
  'GET /v1/catalog/overrides/{node}': {
    atAgent: 'withoutAcls',
    summary: 'What is set for a node and the service instances on it',
    needs: ['node:read'],
    query: READ,
    answer: json(schema.list(overrideSchema)),
  },
});
