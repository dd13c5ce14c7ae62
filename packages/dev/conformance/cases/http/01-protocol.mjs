import { scenario } from '../../lib/scenario.mjs';

export const protocol = scenario('protocol', 'dev', (t) => {
  t('unknown path', 'GET /nope');
  t('unknown v1 path', 'GET /v1/nope');
  t('bare v1', 'GET /v1');
  t('bare v1 slash', 'GET /v1/');
  t('unknown path with PUT', 'PUT /v1/nope', { body: '{}' });
  t('status leader', 'GET /v1/status/leader');
  t('status peers', 'GET /v1/status/peers');
  t('status leader trailing slash', 'GET /v1/status/leader/');
  t('status leader in unknown dc', 'GET /v1/status/leader?dc=nowhere');
  t('status leader in own dc', 'GET /v1/status/leader?dc=dc1');
  t('pretty', 'GET /v1/status/peers?pretty');
  t('options lists the methods', 'OPTIONS /v1/kv/x');
  t('options on a one-method endpoint', 'OPTIONS /v1/agent/self');
  t('options on query endpoint', 'OPTIONS /v1/query');
  t('options on query with id', 'OPTIONS /v1/query/abc');
  t('options on session create', 'OPTIONS /v1/session/create');
  t('options on unknown path', 'OPTIONS /v1/nope');
  t('post to self', 'POST /v1/agent/self', { body: '{}' });
  t('put to catalog nodes', 'PUT /v1/catalog/nodes', { body: '{}' });
  t('get on catalog register', 'GET /v1/catalog/register');
  t('delete on session list', 'DELETE /v1/session/list');
  t('patch on kv', 'PATCH /v1/kv/x', { body: 'v' });
  t('post on kv', 'POST /v1/kv/x', { body: 'v' });
  t('get on txn', 'GET /v1/txn');
  t('post on txn', 'POST /v1/txn', { body: '[]' });
  t('get on agent service register', 'GET /v1/agent/service/register');
  t('get on event fire', 'GET /v1/event/fire/x');
  t('put on event list', 'PUT /v1/event/list');
  t('delete on snapshot', 'DELETE /v1/snapshot');
  t('get on agent maintenance', 'GET /v1/agent/maintenance');
  t('put on status leader', 'PUT /v1/status/leader');
  t('head on kv', 'HEAD /v1/kv/x');
  t('head on catalog nodes', 'HEAD /v1/catalog/nodes');
  t('double slash is cleaned', 'GET /v1//status/leader');
  t('dot dot is cleaned', 'GET /v1/status/../status/leader');
  t('double slash with query', 'GET /v1//kv/a?raw&x=1');
  t('double slash with PUT', 'PUT /v1//kv/a', { body: 'x' });
  t('unprintable path', 'GET /v1/kv/a%01b');
  t('unprintable newline in path', 'GET /v1/kv/a%0Ab');
  t('broken percent escape in path', 'RAW -', {
    raw: 'GET /v1/kv/%zz HTTP/1.1\r\nHost: {HOST}\r\nConnection: close\r\n\r\n',
  });
  t('broken percent escape in query', 'GET /v1/kv/protocol-q?x=%zz');
  t('semicolon in query', 'GET /v1/kv/protocol-q?raw;keys');
  t('malformed request line', 'RAW -', { raw: 'NONSENSE\r\n\r\n' });
  t('missing host header', 'RAW -', { raw: 'GET /v1/status/leader HTTP/1.1\r\nConnection: close\r\n\r\n' });
  t('http 1.0', 'RAW -', { raw: 'GET /v1/status/leader HTTP/1.0\r\n\r\n', skipHeaders: [] });
  t('unknown method', 'RAW -', { raw: 'FROB /v1/status/leader HTTP/1.1\r\nHost: {HOST}\r\nConnection: close\r\n\r\n' });
  t('expect continue', 'RAW -', {
    raw: 'PUT /v1/kv/protocol-expect HTTP/1.1\r\nHost: {HOST}\r\nExpect: 100-continue\r\nContent-Length: 1\r\nConnection: close\r\n\r\nx',
    compare: 'none',
    extract: (r) => (r.status === 100 ? /HTTP\/1.1 200 OK/.test(r.text) && /true/.test(r.text) : r.status),
  });
  t('gzip answer', 'GET /v1/status/peers', { headers: { 'Accept-Encoding': 'gzip' } });
  t('gzip answer on an error', 'GET /v1/kv/?raw', { headers: { 'Accept-Encoding': 'gzip' } });
  t('gzip refused', 'GET /v1/status/peers', { headers: { 'Accept-Encoding': 'gzip;q=0' } });
  t('bearer token accepted when acl is off', 'GET /v1/status/leader', {
    headers: { Authorization: 'Bearer anything' },
  });
  t('token parameter accepted when acl is off', 'GET /v1/kv/protocol-none?token=whatever');
  t('namespace parameter on kv', 'GET /v1/kv/x?ns=team');
  t('namespace parameter on catalog', 'GET /v1/catalog/services?ns=team');
  t('namespace header', 'GET /v1/catalog/services', { headers: { 'X-Consul-Namespace': 'team' } });
  t('default namespace parameter', 'GET /v1/catalog/services?ns=default');
  t('bad max-age', 'GET /v1/catalog/services?cached', { headers: { 'Cache-Control': 'max-age=soon' } });
  t('bad stale-if-error', 'GET /v1/catalog/services?cached', { headers: { 'Cache-Control': 'stale-if-error=x' } });
  t('bad max_stale', 'GET /v1/catalog/services?max_stale=forever');
  t('good max_stale', 'GET /v1/catalog/services?max_stale=10s');
  t('stale', 'GET /v1/catalog/services?stale');
  t('consistent', 'GET /v1/catalog/services?consistent');
  t('leader consistency', 'GET /v1/catalog/services?leader');
  t('stale and consistent', 'GET /v1/catalog/services?stale&consistent');
  t('cached and consistent', 'GET /v1/catalog/services?cached&consistent');
  t('bad index', 'GET /v1/catalog/services?index=abc');
  t('negative index', 'GET /v1/catalog/services?index=-1');
  t('bad wait', 'GET /v1/catalog/services?index=1&wait=soon');
  t('bare number wait', 'GET /v1/catalog/services?index=1&wait=10');
  t('unknown dc on catalog', 'GET /v1/catalog/services?dc=nowhere');
  t('unknown dc on kv', 'GET /v1/kv/x?dc=nowhere');
  t('unknown dc on kv put', 'PUT /v1/kv/x?dc=nowhere', { body: 'v' });
  t('unknown dc on session', 'GET /v1/session/list?dc=nowhere');
  t('unknown dc on query', 'GET /v1/query?dc=nowhere');
});

export default [protocol];
