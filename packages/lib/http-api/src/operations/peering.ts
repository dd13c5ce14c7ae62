import { schema } from '../description/json-schema';
import { json, operations } from '../description/operation';
import { parameter, READ } from '../description/parameters';
import { peeringRecord } from '../records/peering';
import { establishRequest, tokenRequest } from '../requests/peering';

const done = json(schema.object({}));

const COMMON = { limitedAs: 'Peering', answeredBy: 'servers', tenancy: 'partition' } as const;

export const peering = operations(COMMON, {
  'GET /v1/peerings': {
    summary: 'All peered clusters',
    needs: ['peering:read'],
    query: [...READ, parameter('filter', 'An expression that selects peerings')],
    answer: json(schema.list(peeringRecord.printedSchema())),
  },
  'GET /v1/peering/{name}': {
    summary: 'A peered cluster',
    needs: ['peering:read'],
    query: READ,
    answer: json(peeringRecord.printedSchema()),
  },
  'DELETE /v1/peering/{name}': {
    summary: 'Deletes a peering on both sides',
    needs: ['peering:write'],
    query: [parameter('id', 'Fails with 409 if the peering of this name has another ID')],
  },
  'POST /v1/peering/token': {
    summary: 'Creates the token with which another cluster establishes a peering',
    needs: ['peering:write'],
    body: json(tokenRequest.schema()),
    answer: json(schema.object({ PeeringToken: schema.string })),
  },
  'POST /v1/peering/establish': {
    summary: 'Establishes a peering with the cluster that has created the token',
    needs: ['peering:write'],
    body: json(establishRequest.schema()),
    answer: done,
  },
});
