import { scenario } from '../../lib/scenario.mjs';

export const session = scenario('session', 'dev', (t, f) => {
  t('list empty', 'GET /v1/session/list');
  t('node list empty', 'GET /v1/session/node/{{NODE}}');
  t('node list of unknown node', 'GET /v1/session/node/nobody');
  t('node list without a name', 'GET /v1/session/node/');
  t('info of unknown', 'GET /v1/session/info/11111111-2222-3333-4444-555555555555');
  t('info of malformed', 'GET /v1/session/info/zz');
  t('info without id', 'GET /v1/session/info/');
  t('create with defaults', 'PUT /v1/session/create', { capture: { d1: 'ID' } });
  t('info of default', 'GET /v1/session/info/{{d1}}');
  t('create empty object', 'PUT /v1/session/create', { body: {}, capture: { d2: 'ID' } });
  t('info of empty object', 'GET /v1/session/info/{{d2}}');
  t('create full', 'PUT /v1/session/create', {
    body: { Name: 'full', TTL: '30m', LockDelay: '5s', Behavior: 'delete', Checks: ['serfHealth'] },
    capture: { d3: 'ID' },
  });
  t('info of full', 'GET /v1/session/info/{{d3}}');
  t('create with node checks', 'PUT /v1/session/create', {
    body: { Name: 'nc', NodeChecks: ['serfHealth'] },
    capture: { d4: 'ID' },
  });
  t('info of node checks', 'GET /v1/session/info/{{d4}}');
  t('create with no checks', 'PUT /v1/session/create', {
    body: { Name: 'none', Checks: [], NodeChecks: [] },
    capture: { d5: 'ID' },
  });
  t('info of no checks', 'GET /v1/session/info/{{d5}}');
  t('numeric lock delay in seconds', 'PUT /v1/session/create', {
    body: { Name: 'num', LockDelay: 7 },
    capture: { d6: 'ID' },
  });
  t('info of numeric lock delay', 'GET /v1/session/info/{{d6}}');
  t('numeric lock delay in nanoseconds', 'PUT /v1/session/create', {
    body: { Name: 'nano', LockDelay: 4000000000 },
    capture: { d7: 'ID' },
  });
  t('info of nanosecond lock delay', 'GET /v1/session/info/{{d7}}');
  t('lower case fields', 'PUT /v1/session/create', {
    body: { name: 'low', ttl: '15m', lockdelay: '1s', behavior: 'release' },
    capture: { d8: 'ID' },
  });
  t('info of lower case fields', 'GET /v1/session/info/{{d8}}');
  t('lock delay too long', 'PUT /v1/session/create', {
    body: { Name: 'long', LockDelay: '120s' },
    capture: { d9: 'ID' },
  });
  t('info of long lock delay', 'GET /v1/session/info/{{d9}}');
  t('ttl too short', 'PUT /v1/session/create', { body: { TTL: '5s' } });
  t('ttl too long', 'PUT /v1/session/create', { body: { TTL: '48h' } });
  t('ttl not a duration', 'PUT /v1/session/create', { body: { TTL: 'soon' } });
  t('ttl zero', 'PUT /v1/session/create', { body: { TTL: '0s' }, capture: { d10: 'ID' } });
  t('bad behavior', 'PUT /v1/session/create', { body: { Behavior: 'explode' } });
  t('bad lock delay', 'PUT /v1/session/create', { body: { LockDelay: 'soon' } });
  t('unknown node', 'PUT /v1/session/create', { body: { Node: 'nobody' } });
  t('unknown check', 'PUT /v1/session/create', { body: { Checks: ['nocheck'] } });
  t('unknown node check', 'PUT /v1/session/create', { body: { NodeChecks: ['nocheck'] } });
  t('unknown service check', 'PUT /v1/session/create', { body: { ServiceChecks: [{ ID: 'nocheck' }] } });
  t('unknown field', 'PUT /v1/session/create', { body: { Frobnicate: 1 }, capture: { d11: 'ID' } });
  t('broken json', 'PUT /v1/session/create', { body: '{"Name": ' });
  t('json of the wrong type', 'PUT /v1/session/create', { body: '[1]' });
  t('field of the wrong type', 'PUT /v1/session/create', { body: '{"Name": 5}' });
  t('list', 'GET /v1/session/list', { unordered: ['$'] });
  t('list for node', 'GET /v1/session/node/{{NODE}}', { unordered: ['$'] });
  t('renew with ttl', 'PUT /v1/session/renew/{{d3}}');
  t('renew without ttl', 'PUT /v1/session/renew/{{d1}}');
  t('renew unknown', 'PUT /v1/session/renew/11111111-2222-3333-4444-555555555555');
  t('renew malformed', 'PUT /v1/session/renew/zz');
  t('renew without id', 'PUT /v1/session/renew/');
  t('destroy without id', 'PUT /v1/session/destroy/');
  t('destroy unknown', 'PUT /v1/session/destroy/11111111-2222-3333-4444-555555555555');
  t('destroy', 'PUT /v1/session/destroy/{{d1}}');
  t('destroyed', 'GET /v1/session/info/{{d1}}');
  t('destroy twice', 'PUT /v1/session/destroy/{{d1}}');
  // a session ends with its check or its node
  f('node', 'PUT /v1/catalog/register', {
    body: { Node: 'sessnode', Address: '10.0.0.9', Check: { CheckID: 'alive', Name: 'alive', Status: 'passing' } },
  });
  t('session on another node', 'PUT /v1/session/create', {
    body: { Node: 'sessnode', NodeChecks: ['alive'] },
    capture: { e1: 'ID' },
  });
  t('session on another node info', 'GET /v1/session/info/{{e1}}');
  t('session on another node without its own check', 'PUT /v1/session/create', { body: { Node: 'sessnode' } });
  t('check turns critical', 'PUT /v1/catalog/register', {
    body: { Node: 'sessnode', Address: '10.0.0.9', Check: { CheckID: 'alive', Name: 'alive', Status: 'critical' } },
  });
  t('session is gone with its check', 'GET /v1/session/info/{{e1}}');
  t('session with critical check', 'PUT /v1/session/create', { body: { Node: 'sessnode', NodeChecks: ['alive'] } });
  t('session with old style checks', 'PUT /v1/session/create', { body: { Node: 'sessnode', Checks: ['alive'] } });
  f('node again', 'PUT /v1/catalog/register', {
    body: { Node: 'sessnode', Address: '10.0.0.9', Check: { CheckID: 'alive', Name: 'alive', Status: 'passing' } },
  });
  f('session again', 'PUT /v1/session/create', {
    body: { Node: 'sessnode', NodeChecks: ['alive'] },
    capture: { e2: 'ID' },
  });
  f('drop node', 'PUT /v1/catalog/deregister', { body: { Node: 'sessnode' } });
  t('session is gone with its node', 'GET /v1/session/info/{{e2}}');
  for (const n of [2, 3, 4, 5, 6, 7, 8, 9, 10, 11]) f(`clean ${n}`, `PUT /v1/session/destroy/{{d${n}}}`);
  t('list after cleaning', 'GET /v1/session/list');
  // expiry: between once and twice the TTL
  f('short lived', 'PUT /v1/session/create', {
    body: { Name: 'short', TTL: '10s', LockDelay: '0s', Behavior: 'release' },
    capture: { x1: 'ID' },
  });
  f('short lived holds a key', 'PUT /v1/kv/sess/x?acquire={{x1}}', { body: 'v' });
  t('alive within its ttl', 'GET /v1/session/info/{{x1}}', { sleep: 8000 });
  t('expires', 'GET /v1/session/info/{{x1}}', { until: (r) => r.json && r.json.length === 0, untilMs: 20000 });
  t('expiry releases the key', 'GET /v1/kv/sess/x');
  f('clean key', 'DELETE /v1/kv/sess/x');
});

export default [session];
