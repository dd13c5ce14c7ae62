import { structure, text } from '@tribune/consul-data/forms';
import * as api from '@tribune/http-api';
import { deregisterRequest, registerRequest } from '../structures/catalog';
import { indexedPreparedQueries, preparedQueryRequest, preparedQuerySpecificRequest } from '../structures/queries';
import type { Asked, Read } from './answer';
import { bodyAs, printed, write } from './operation';
import { read } from './reads';

const NOTHING = structure({});

const queryWrite = (Op: string, query: (asked: Asked) => object, print: (id: string) => string = () => ''): Read =>
  write({
    method: 'PreparedQuery.Apply',
    forms: [preparedQueryRequest, text],
    members: (asked) => ({ Op, Query: { ...query(asked), ID: asked.name } }),
    print,
  });

const givenQuery = (asked: Asked): object => bodyAs(api.preparedQuery, asked);

const queryRead = (method: string): Read =>
  read(
    method,
    preparedQuerySpecificRequest,
    indexedPreparedQueries,
    ({ name }) => ({ QueryID: name }),
    ({ Queries }, asked) => api.encodeJson((Queries ?? []).map((one) => printed(api.preparedQuery, one, asked))),
  );
const [oneQuery, allQueries] = [queryRead('PreparedQuery.Get'), queryRead('PreparedQuery.List')];

/** Registrations and prepared queries in a datacenter of Consul. */
export const catalogOperations: Readonly<Record<string, Read>> = {
  'PUT /v1/catalog/register': write({
    method: 'Catalog.Register',
    forms: [registerRequest, NOTHING],
    members: (asked) => bodyAs(api.registerRequest, asked),
  }),
  'PUT /v1/catalog/deregister': write({
    method: 'Catalog.Deregister',
    forms: [deregisterRequest, NOTHING],
    members: (asked) => bodyAs(api.deregisterRequest, asked),
  }),
  'POST /v1/query': queryWrite('create', givenQuery, (ID) => JSON.stringify({ ID })),
  'PUT /v1/query/{id}': queryWrite('update', givenQuery),
  'DELETE /v1/query/{id}': queryWrite('delete', () => ({})),
  'GET /v1/query/{id}': (asked, at) => (asked.name === '' ? allQueries : oneQuery)(asked, at),
};
