import { schema } from '../description/json-schema';
import { binary, json, operations } from '../description/operation';
import { parameter } from '../description/parameters';

const userEvent = schema.titled(
  'UserEvent',
  schema.object({
    ID: schema.string,
    Name: schema.string,
    Payload: schema.nullable(schema.bytes),
    NodeFilter: schema.string,
    ServiceFilter: schema.string,
    TagFilter: schema.string,
    Version: schema.integer,
    LTime: schema.integer,
  }),
);

const COMMON = { answeredBy: 'agent', tenancy: 'none', hasHistory: false } as const;

export const event = operations(COMMON, {
  'PUT /v1/event/fire/{name}': {
    dc: true,
    summary: 'Sends an event to all agents',
    needs: ['event:write'],
    query: [
      'dc',
      parameter('node', 'Only agents whose names match this regular expression'),
      parameter('service', 'Only agents with a service whose name matches'),
      parameter('tag', 'Only agents with such a service that has a matching tag'),
    ],
    body: binary('application/octet-stream'),
    answer: json(userEvent),
  },
  'GET /v1/event/list': {
    summary: 'The last events that this agent received',
    needs: ['event:read'],
    query: ['index', 'wait', parameter('name', 'Only events with this name')],
    answer: json(schema.list(userEvent)),
  },
});
