import { schema } from '../description/json-schema';
import { json, operations } from '../description/operation';
import { parameter, READ } from '../description/parameters';
import { coordinateRequest } from '../requests/coordinate';

export const coordinateSchema = schema.titled(
  'Coordinate',
  schema.object({
    Vec: schema.list(schema.number),
    Error: schema.number,
    Adjustment: schema.number,
    Height: schema.number,
  }),
);
const row = schema.object(
  { Node: schema.string, Segment: schema.string, Coord: coordinateSchema },
  { Partition: schema.string },
);
const ROWS = {
  query: [...READ, parameter('segment', 'Only nodes in this network segment')],
  answer: json(schema.list(row)),
};

const COMMON = { limitedAs: 'Coordinate' } as const;

export const coordinate = operations(COMMON, {
  'GET /v1/coordinate/datacenters': {
    answeredBy: 'servers',
    dc: false,
    tenancy: 'none',
    summary: 'Coordinates of the servers of all datacenters',
    answer: json(
      schema.list(schema.object({ Datacenter: schema.string, AreaID: schema.string, Coordinates: schema.list(row) })),
    ),
  },
  'GET /v1/coordinate/nodes': {
    atAgent: 'withoutAcls',
    tenancy: 'partition',
    summary: 'Network coordinates of all nodes',
    needs: ['node:read'],
    ...ROWS,
  },
  'GET /v1/coordinate/node/{node}': {
    atAgent: 'withoutAcls',
    tenancy: 'partition',
    summary: 'Network coordinates of a node',
    needs: ['node:read'],
    ...ROWS,
    others: { 404: { description: 'The node has none' } },
  },
  'PUT /v1/coordinate/update': {
    summary: 'Sets the network coordinate of a node',
    needs: ['node:write'],
    query: ['dc'],
    body: json(coordinateRequest.schema()),
  },
});
