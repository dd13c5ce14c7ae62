import { createAuthorizer, parseRules } from '@tribune/acl';
import { PARTITION_TAG } from '@tribune/model';
import { Caller } from '@tribune/pipeline';
import { Query } from '@tribune/platform/http';
import { ownChange } from '@tribune/protocol';
import { qualify, tenant } from '@tribune/tenancy';
import { KeyWatchers } from '../../../../core/watch/key-watchers';
import { WatcherReads } from './watcher-reads';
import { watcherText } from './watcher-text';

const eu = tenant('eu');
const key = qualify(eu, 'color');

test("a partition's token sees the watchers at its own agents, and not those at other agents", async () => {
  const agents = [
    { name: 'own', status: 'alive', tags: { role: 'node', [PARTITION_TAG]: 'eu' } },
    { name: 'other', status: 'alive', tags: { role: 'node' } },
  ];
  const text = Buffer.from(watcherText({ total: 1, rows: [{ address: '10.0.0.1', watches: key, count: 1 }] }));
  const membership = {
    members: async () => agents,
    query: async () => ({ ok: true, responses: new Map(agents.map(({ name }) => [name, text])) }),
  };
  const reads = new WatcherReads({ keyWatchers: new KeyWatchers(), view: {} }, { ask: async () => [] }, membership);
  const rules = parseRules('key_prefix "" { policy = "read" }\nnode_prefix "" { policy = "read" }');
  const options = { defaultPolicy: 'deny', enableKeyListPolicy: false, hasTenants: true };
  const authorizer = createAuthorizer([{ id: 'p', name: 'p', rules, tenant: eu }], options);
  const access = { isEnabled: true, resolve: () => ({ accessor: 'a', authorizer, isCurrent: true, tenant: eu }) };
  const call = {
    url: '/v1/kv/color?watchers',
    query: Query.parse('watchers'),
    tenant: eu,
    hasTenants: true,
    caller: new Caller('secret', access, ownChange('server')),
  };
  const { value } = (await reads.answer(call, key)).body;
  expect([value.Watchers, value.Clients.map(({ Node }) => Node)]).toEqual([2, ['own']]);
});
