import { schema } from '../description/json-schema';
import { json, operations } from '../description/operation';
import { CONSISTENCY, parameter, READ } from '../description/parameters';
import { sessionRecord, sessionRequest } from '../records/session';

const SESSIONS = { query: READ, answer: json(schema.list(sessionRecord.printedSchema())) };

const locks = json(
  schema.object({
    Locks: schema.list(schema.object({ Session: schema.string, Key: schema.string })),
    ResultsFilteredByACLs: schema.boolean,
  }),
);

const COMMON = { limitedAs: 'Session' } as const;

export const session = operations(COMMON, {
  'PUT /v1/session/create': {
    summary: 'Creates a session',
    needs: ['session:write'],
    query: ['dc'],
    body: json(sessionRequest.schema()),
    answer: json(schema.object({ ID: schema.string })),
  },
  'PUT /v1/session/destroy/{id}': {
    summary: 'Destroys a session',
    needs: ['session:write'],
    query: ['dc'],
    answer: json(schema.boolean),
  },
  'PUT /v1/session/renew/{id}': {
    atAgent: 'proposal',
    isRenewal: true,
    hasHistory: false,
    summary: 'Extends a session by its TTL',
    needs: ['session:write'],
    query: ['dc'],
    answer: json(schema.list(sessionRecord.printedSchema())),
  },
  'GET /v1/session/info/{id}': {
    atAgent: 'withoutAcls',
    summary: 'A session; an empty list if there is none',
    needs: ['session:read'],
    ...SESSIONS,
  },
  'GET /v1/session/node/{node}': {
    atAgent: 'withoutAcls',
    summary: 'The sessions of a node',
    needs: ['session:read'],
    hasAnyNamespace: true,
    ...SESSIONS,
  },
  'GET /v1/session/locks': {
    answeredBy: 'servers',
    summary: 'The keys that sessions have locked',
    needs: ['key:read'],
    query: [
      ...CONSISTENCY,
      parameter('prefix', 'Only keys that begin with this'),
      parameter('separator', 'Only keys that do not have this after the prefix, such as `/`'),
    ],
    answer: locks,
  },
  'GET /v1/session/locks/{node}': {
    answeredBy: 'servers',
    summary: 'The keys that the sessions of a node have locked',
    needs: ['session:read', 'key:read'],
    query: CONSISTENCY,
    answer: locks,
  },
  'GET /v1/session/list': {
    atAgent: 'withoutAcls',
    summary: 'All sessions',
    needs: ['session:read'],
    hasAnyNamespace: true,
    ...SESSIONS,
  },
});
