import { preparedQuery, type PreparedQuery } from '@tribune/http-api';
import { seededRandom } from '@tribune/platform';
import { PREPARED_QUERY } from '@tribune/model';
import { harness, type Harness } from '@tribune/state-store/testing';
import { executeQuery } from './execution';
import { conflictOf, findQuery } from '@tribune/state-store/prepared-queries';

const TEMPLATE = { Type: 'name_prefix_match', Regexp: '', RemoveEmptyTags: false };
const { CreateIndex: _created, ModifyIndex: _modified, ...EMPTY } = preparedQuery.zero;
const service = (over: Partial<PreparedQuery['Service']>): PreparedQuery['Service'] => ({
  ...EMPTY.Service,
  ...over,
});
const aQuery = (over: Partial<PreparedQuery>): PreparedQuery => ({
  ...EMPTY,
  Service: service({ Service: 'web' }),
  ...over,
});

let stored: Harness;
const store = (query: PreparedQuery): void =>
  void stored.apply({ type: 'entry-set', kind: PREPARED_QUERY, name: query.ID, value: JSON.stringify(query) });
const found = (name: string): string | undefined => findQuery(stored.tables, name)?.query.Service.Service;

beforeEach(() => {
  stored = harness();
  store(aQuery({ ID: 'a', Name: 'geo', Service: service({ Service: 'exact' }) }));
  store(aQuery({ ID: 'b', Name: 'geo-', Template: TEMPLATE, Service: service({ Service: 'short-${name.suffix}' }) }));
  store(aQuery({ ID: 'c', Name: 'geo-db-', Template: TEMPLATE, Service: service({ Service: 'long-${name.suffix}' }) }));
});

test('a query is found by its name, else by the template with the longest prefix', () => {
  expect(found('GEO')).toBe('exact');
  expect(found('geo-web')).toBe('short-web');
  expect(found('geo-db-eu')).toBe('long-eu');
  expect(found('other')).toBeUndefined();
});

test('a change of a query is seen at once', () => {
  expect(found('geo')).toBe('exact');
  store(aQuery({ ID: 'a', Name: 'geo', Service: service({ Service: 'changed' }) }));
  expect(found('geo')).toBe('changed');
});

test('names are unique', () => {
  const template = { ID: 'd', Name: '', Template: TEMPLATE };
  expect(conflictOf(stored.tables, aQuery({ ID: 'd', Name: 'Geo' }))).toBe("name 'Geo' aliases an existing query name");
  expect(conflictOf(stored.tables, aQuery({ ID: 'a', Name: 'geo' }))).toBeUndefined();
  expect(conflictOf(stored.tables, aQuery(template))).toBeUndefined();
  store(aQuery({ ...template, ID: 'e' }));
  expect(conflictOf(stored.tables, aQuery(template))).toBe('a query template with an empty name already exists');
});

test('each execution shuffles the instances', () => {
  for (const node of ['n1', 'n2', 'n3']) stored.register(node, { service: { id: 'web', service: 'web' } });
  const random = seededRandom(1);
  const first = (): string =>
    executeQuery(stored.tables, service({ Service: 'web' }), random, { connect: false })[0]!.node.node;
  expect(new Set(Array.from({ length: 50 }, first)).size).toBe(3);
});
