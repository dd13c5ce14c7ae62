import { scenario } from '../../lib/scenario.mjs';

const reg = 'PUT /v1/catalog/register';
const NONE = '11111111-2222-3333-4444-555555555555';
const svc = (n, addr, id, tags, status, port) => ({
  Node: n,
  Address: addr,
  NodeMeta: { az: n },
  Service: { ID: id, Service: 'qs', Tags: tags, Port: port, Meta: { v: id } },
  Check: { CheckID: id, Name: id, ServiceID: id, Status: status },
});

const nodes = (f) => {
  f('q1', reg, { body: svc('q1', '10.8.0.1', 'qs1', ['blue', 'x'], 'passing', 1) });
  f('q2', reg, { body: svc('q2', '10.8.0.2', 'qs2', ['green', 'x'], 'warning', 2) });
  f('q3', reg, { body: svc('q3', '10.8.0.3', 'qs3', ['red'], 'critical', 3) });
};

// deletes whatever queries are there, and the nodes
const clean = (f) => {
  f('ids', 'GET /v1/query', {
    compare: 'none',
    capture: Object.fromEntries(Array.from({ length: 15 }, (_, i) => [`q_${i}`, `[${i}].ID`])),
  });
  for (let i = 0; i < 15; i++) f(`clean query ${i}`, `DELETE /v1/query/{{q_${i}}}`, { compare: 'none' });
  for (const n of ['q1', 'q2', 'q3']) f(`clean ${n}`, 'PUT /v1/catalog/deregister', { body: { Node: n } });
};

export const query = scenario('query', 'dev', (t, f) => {
  nodes(f);
  t('list empty', 'GET /v1/query');
  t('create', 'POST /v1/query', { body: { Name: 'basic', Service: { Service: 'qs' } }, capture: { qa: 'ID' } });
  t('get', 'GET /v1/query/{{qa}}');
  t('list', 'GET /v1/query');
  t('execute by id', 'GET /v1/query/{{qa}}/execute', { unordered: ['$.Nodes'] });
  t('execute by name', 'GET /v1/query/basic/execute', { unordered: ['$.Nodes'] });
  t('explain by id', 'GET /v1/query/{{qa}}/explain');
  t('explain by name', 'GET /v1/query/basic/explain');
  t('execute unknown', 'GET /v1/query/nothing/execute');
  t('execute unknown id', `GET /v1/query/${NONE}/execute`);
  t('explain unknown', 'GET /v1/query/nothing/explain');
  t('get unknown', `GET /v1/query/${NONE}`);
  t('get malformed', 'GET /v1/query/zz');
  t('get by name', 'GET /v1/query/basic');
  t('execute without id', 'GET /v1/query//execute');
  t('create full', 'POST /v1/query', {
    body: {
      Name: 'full',
      Service: {
        Service: 'qs',
        Failover: { NearestN: 2, Datacenters: ['dc2', 'dc3'] },
        OnlyPassing: true,
        Near: '_agent',
        Tags: ['x', '!red'],
        NodeMeta: { az: 'q1' },
        ServiceMeta: { v: 'qs1' },
        IgnoreCheckIDs: ['c1'],
      },
      DNS: { TTL: '10s' },
    },
    capture: { qb: 'ID' },
  });
  t('get full', 'GET /v1/query/{{qb}}');
  t('execute full', 'GET /v1/query/full/execute');
  t('only passing', 'POST /v1/query', { body: { Name: 'passing', Service: { Service: 'qs', OnlyPassing: true } } });
  t('execute only passing', 'GET /v1/query/passing/execute');
  t('ignoring checks', 'POST /v1/query', {
    body: { Name: 'ignoring', Service: { Service: 'qs', IgnoreCheckIDs: ['qs3'] } },
  });
  t('execute ignoring checks', 'GET /v1/query/ignoring/execute', { unordered: ['$.Nodes'] });
  t('tagged', 'POST /v1/query', { body: { Name: 'tagged', Service: { Service: 'qs', Tags: ['green'] } } });
  t('execute tagged', 'GET /v1/query/tagged/execute');
  t('negated tag', 'POST /v1/query', { body: { Name: 'negated', Service: { Service: 'qs', Tags: ['!green'] } } });
  t('execute negated tag', 'GET /v1/query/negated/execute');
  t('upper case tag', 'POST /v1/query', { body: { Name: 'uppertag', Service: { Service: 'qs', Tags: ['GREEN'] } } });
  t('execute upper case tag', 'GET /v1/query/uppertag/execute');
  t('limit', 'GET /v1/query/basic/execute?limit=1', { compare: 'none', extract: (r) => r.json.Nodes.length });
  t('bad limit', 'GET /v1/query/basic/execute?limit=x');
  t('near', 'GET /v1/query/basic/execute?near=q1', { unordered: ['$.Nodes'] });
  t('connect execute', 'GET /v1/query/basic/execute?connect=true');
  t('bad connect', 'GET /v1/query/basic/execute?connect=maybe');
  t('execute cached', 'GET /v1/query/basic/execute?cached', { unordered: ['$.Nodes'] });
  t('execute bad consistency', 'GET /v1/query/basic/execute?stale&consistent');
  t('update', 'PUT /v1/query/{{qa}}', { body: { Name: 'renamed', Service: { Service: 'qs', Tags: ['blue'] } } });
  t('updated', 'GET /v1/query/{{qa}}');
  t('execute by old name', 'GET /v1/query/basic/execute');
  t('execute by new name', 'GET /v1/query/renamed/execute');
  t('update unknown', `PUT /v1/query/${NONE}`, { body: { Name: 'x', Service: { Service: 'qs' } } });
  t('update invalid', 'PUT /v1/query/{{qa}}', { body: { Name: 'x' } });
  f('session', 'PUT /v1/session/create', { body: { LockDelay: '0s' }, capture: { qsess: 'ID' } });
  t('bound to a session', 'POST /v1/query', {
    body: { Name: 'bound', Session: '{{qsess}}', Service: { Service: 'qs' } },
    capture: { qd: 'ID' },
  });
  t('get bound', 'GET /v1/query/{{qd}}');
  f('end session', 'PUT /v1/session/destroy/{{qsess}}');
  t('gone with its session', 'GET /v1/query/{{qd}}');
  t('explain a query that is no template', 'GET /v1/query/renamed/explain');
  t('delete', 'DELETE /v1/query/{{qa}}');
  t('deleted', 'GET /v1/query/{{qa}}');
  t('delete unknown', `DELETE /v1/query/${NONE}`);
  t('delete malformed', 'DELETE /v1/query/zz');
  t('list at the end', 'GET /v1/query', { unordered: ['$'], extract: (r) => r.json.map((q) => q.Name).sort() });
  clean(f);
});

export default [query];
