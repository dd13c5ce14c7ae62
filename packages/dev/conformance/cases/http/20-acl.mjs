import { rulesOf, scenario } from '../../lib/scenario.mjs';

const NONE = '11111111-2222-3333-4444-555555555555';
const R = { headers: { 'X-Consul-Token': '{{root}}' } };
const as = (v, more = {}) => ({ headers: { 'X-Consul-Token': `{{${v}}}` }, ...more });
const root = (more = {}) => ({ ...R, ...more });

// Every scenario makes its own policies and tokens, so that any of them can run alone after the bootstrap.
const readerRules =
  'key_prefix "app/" { policy = "read" } key_prefix "app/w/" { policy = "write" } key "app/deny" { policy = "deny" }';
const opsRules =
  'node_prefix "" { policy = "write" } service_prefix "web" { policy = "write" } service "db" { policy = "read" intentions = "write" } session_prefix "" { policy = "write" } event_prefix "dep" { policy = "write" } query_prefix "q" { policy = "write" } agent_prefix "" { policy = "read" } operator = "read"';

function reader(f, policy) {
  f('reader policy', 'PUT /v1/acl/policy', root({ body: { Name: policy, Rules: readerRules }, capture: { pa: 'ID' } }));
  f(
    'reader token',
    'PUT /v1/acl/token',
    root({
      body: { Description: 'reader', Policies: [{ Name: policy }] },
      capture: { ra: 'AccessorID', reader: 'SecretID' },
    }),
  );
}

function ops(f, policy) {
  f('ops policy', 'PUT /v1/acl/policy', root({ body: { Name: policy, Rules: opsRules }, capture: { po: 'ID' } }));
  f(
    'ops token',
    'PUT /v1/acl/token',
    root({
      body: { Description: 'ops', Policies: [{ Name: policy }] },
      capture: { oa: 'AccessorID', ops: 'SecretID' },
    }),
  );
}

export const bootstrap = scenario(
  'acl-bootstrap',
  'acl',
  (t) => {
    t('kv without token', 'GET /v1/kv/a');
    t('kv put without token', 'PUT /v1/kv/a', { body: 'x' });
    t('kv keys without token', 'GET /v1/kv/?keys');
    t('catalog nodes without token', 'GET /v1/catalog/nodes');
    t('catalog services without token', 'GET /v1/catalog/services');
    t('self without token', 'GET /v1/agent/self');
    t('agent services without token', 'GET /v1/agent/services');
    t('register without token', 'PUT /v1/agent/service/register', { body: { Name: 'x' } });
    t('catalog register without token', 'PUT /v1/catalog/register', { body: { Node: 'x', Address: '1.1.1.1' } });
    t('session create without token', 'PUT /v1/session/create');
    t('event without token', 'PUT /v1/event/fire/x');
    t('query list without token', 'GET /v1/query');
    t('query create without token', 'POST /v1/query', { body: { Name: 'q', Service: { Service: 's' } } });
    t('operator without token', 'GET /v1/operator/raft/configuration');
    t('snapshot without token', 'GET /v1/snapshot');
    t('txn without token', 'PUT /v1/txn', { body: [{ KV: { Verb: 'set', Key: 'a', Value: 'eA==' } }] });
    t('txn read without token', 'PUT /v1/txn', { body: [{ KV: { Verb: 'get', Key: 'a' } }] });
    t('intentions without token', 'GET /v1/connect/intentions');
    t('intention create without token', 'POST /v1/connect/intentions', {
      body: { SourceName: 'a', DestinationName: 'b', Action: 'allow' },
    });
    t('config without token', 'PUT /v1/config', { body: { Kind: 'service-defaults', Name: 'x', Protocol: 'http' } });
    t('status without token', 'GET /v1/status/leader');
    t('tokens without token', 'GET /v1/acl/tokens');
    t('token self without token', 'GET /v1/acl/token/self');
    t('unknown token', 'GET /v1/kv/a', { headers: { 'X-Consul-Token': NONE } });
    t('malformed token', 'GET /v1/kv/a', { headers: { 'X-Consul-Token': 'zz' } });
    t('replication status', 'GET /v1/acl/replication');

    t('bootstrap', 'PUT /v1/acl/bootstrap', {
      capture: { root: 'SecretID', rootacc: 'AccessorID' },
      extract: (r) => [r.json.ID === r.json.SecretID, r.json.SecretID !== r.json.AccessorID],
    });
    t('bootstrap again', 'PUT /v1/acl/bootstrap', { compare: 'none', extract: (r) => r.text.replace(/\d+/g, 'N') });
    t('self by header', 'GET /v1/acl/token/self', root());
    t('self by bearer', 'GET /v1/acl/token/self', { headers: { Authorization: 'Bearer {{root}}' } });
    t('self by lower case bearer', 'GET /v1/acl/token/self', { headers: { Authorization: 'bearer   {{root}} extra' } });
    t('self by basic', 'GET /v1/acl/token/self', { headers: { Authorization: 'Basic {{root}}' } });
    t('self by parameter', 'GET /v1/acl/token/self?token={{root}}');
    t('parameter wins over header', 'GET /v1/acl/token/self?token={{root}}', { headers: { 'X-Consul-Token': NONE } });
    t('tokens', 'GET /v1/acl/tokens', root({ unordered: ['$'], drop: ['$[].CreateTime'] }));
    t('anonymous token', 'GET /v1/acl/token/00000000-0000-0000-0000-000000000002', root());
    t('delete anonymous token', 'DELETE /v1/acl/token/00000000-0000-0000-0000-000000000002', root());
    t('token unknown', `GET /v1/acl/token/${NONE}`, root());
    t('token malformed', 'GET /v1/acl/token/zz', root());
    t('token missing', 'GET /v1/acl/token/', root());
  },
  { always: true },
);

export const policies = scenario('acl-policy', 'acl', (t) => {
  t('policies', 'GET /v1/acl/policies', root());
  t(
    'policy create',
    'PUT /v1/acl/policy',
    root({
      body: { Name: 'kv-read', Description: 'd', Rules: 'key_prefix "app/" { policy = "read" }' },
      capture: { pa: 'ID' },
    }),
  );
  t('policy read', 'GET /v1/acl/policy/{{pa}}', root());
  t('policy by name', 'GET /v1/acl/policy/name/kv-read', root());
  t('policy by unknown name', 'GET /v1/acl/policy/name/nothing', root());
  t('policy unknown', `GET /v1/acl/policy/${NONE}`, root());
  t('policy malformed', 'GET /v1/acl/policy/zz', root());
  t('policy missing', 'GET /v1/acl/policy/', root());
  t('policy duplicate', 'PUT /v1/acl/policy', root({ body: { Name: 'kv-read', Rules: '' } }));
  t('policy without name', 'PUT /v1/acl/policy', root({ body: { Rules: '' } }));
  t('policy bad name', 'PUT /v1/acl/policy', root({ body: { Name: 'a b', Rules: '' } }));
  t(
    'policy bad rules',
    'PUT /v1/acl/policy',
    root({ body: { Name: 'bad', Rules: 'key_prefix "x" {' }, compare: 'none' }),
  );
  t(
    'policy unknown rule',
    'PUT /v1/acl/policy',
    root({ body: { Name: 'bad', Rules: 'frob "x" { policy = "read" }' } }),
  );
  t(
    'policy bad level',
    'PUT /v1/acl/policy',
    root({ body: { Name: 'bad-level', Rules: 'key "x" { policy = "sometimes" }' } }),
  );
  t(
    'policy json rules',
    'PUT /v1/acl/policy',
    root({ body: { Name: 'json-rules', Rules: '{"key_prefix":{"j/":{"policy":"write"}}}' }, capture: { pj: 'ID' } }),
  );
  t(
    'policy with datacenters',
    'PUT /v1/acl/policy',
    root({
      body: { Name: 'dcs', Rules: 'node_prefix "" { policy = "read" }', Datacenters: ['dc1', 'dc2'] },
      capture: { pd: 'ID' },
    }),
  );
  t(
    'policy with bad datacenter',
    'PUT /v1/acl/policy',
    root({ body: { Name: 'dcbad', Rules: '', Datacenters: ['a b'] } }),
  );
  t('policy with an id', 'PUT /v1/acl/policy', root({ body: { ID: NONE, Name: 'withid', Rules: '' } }));
  t('policy broken json', 'PUT /v1/acl/policy', root({ body: '{' }));
  t('policy unknown field', 'PUT /v1/acl/policy', root({ body: { Name: 'uf', Frob: 1 }, compare: 'none' }));
  t(
    'policy update',
    'PUT /v1/acl/policy/{{pa}}',
    root({
      body: {
        Name: 'kv-read',
        Description: 'new',
        Rules:
          'key_prefix "app/" { policy = "read" } key_prefix "app/w/" { policy = "write" } key "app/deny" { policy = "deny" }',
      },
    }),
  );
  t('policy update unknown', `PUT /v1/acl/policy/${NONE}`, root({ body: { Name: 'nn', Rules: '' } }));
  t(
    'policy update with other id',
    'PUT /v1/acl/policy/{{pa}}',
    root({ body: { ID: NONE, Name: 'kv-read', Rules: '' } }),
  );
  t(
    'management policy update',
    'PUT /v1/acl/policy/00000000-0000-0000-0000-000000000001',
    root({ body: { Name: 'global-management', Rules: '' } }),
  );
  t('management policy delete', 'DELETE /v1/acl/policy/00000000-0000-0000-0000-000000000001', root());
  t(
    'management policy read',
    'GET /v1/acl/policy/00000000-0000-0000-0000-000000000001',
    root({ ignore: ['$.Rules'], extract: (r) => rulesOf(r.json.Rules) }),
  );
  t('policies without token', 'GET /v1/acl/policies');
  t('policy create without token', 'PUT /v1/acl/policy', { body: { Name: 'anon', Rules: '' } });
});

export const tokens = scenario('acl-token', 'acl', (t, f) => {
  f('policy', 'PUT /v1/acl/policy', root({ body: { Name: 'tk-read', Rules: readerRules }, capture: { pa: 'ID' } }));
  t(
    'token create',
    'PUT /v1/acl/token',
    root({
      body: { Description: 'reader', Policies: [{ Name: 'tk-read' }] },
      capture: { ra: 'AccessorID', reader: 'SecretID' },
    }),
  );
  t('token read', 'GET /v1/acl/token/{{ra}}', root());
  t('token self of reader', 'GET /v1/acl/token/self', as('reader'));
  t(
    'token create with ids',
    'PUT /v1/acl/token',
    root({
      body: {
        AccessorID: 'a0000000-0000-4000-8000-000000000001',
        SecretID: 'b0000000-0000-4000-8000-000000000001',
        Description: 'fixed',
      },
    }),
  );
  t(
    'token create with taken accessor',
    'PUT /v1/acl/token',
    root({ body: { AccessorID: 'a0000000-0000-4000-8000-000000000001', Description: 'again' } }),
  );
  t(
    'token create with taken secret',
    'PUT /v1/acl/token',
    root({ body: { SecretID: 'b0000000-0000-4000-8000-000000000001', Description: 'again' } }),
  );
  t('token create with bad secret', 'PUT /v1/acl/token', root({ body: { SecretID: 'zz' } }));
  t('token create with unknown policy', 'PUT /v1/acl/token', root({ body: { Policies: [{ Name: 'nothing' }] } }));
  t('token create with unknown policy id', 'PUT /v1/acl/token', root({ body: { Policies: [{ ID: NONE }] } }));
  t(
    'token create with service identity',
    'PUT /v1/acl/token',
    root({
      body: { Description: 'si', ServiceIdentities: [{ ServiceName: 'web', Datacenters: ['dc1'] }] },
      capture: { sia: 'AccessorID', si: 'SecretID' },
    }),
  );
  t(
    'token create with bad service identity',
    'PUT /v1/acl/token',
    root({ body: { ServiceIdentities: [{ ServiceName: 'A B' }] } }),
  );
  t(
    'token create with node identity',
    'PUT /v1/acl/token',
    root({
      body: { Description: 'ni', NodeIdentities: [{ NodeName: 'n', Datacenter: 'dc1' }] },
      capture: { nia: 'AccessorID' },
    }),
  );
  t('token create local', 'PUT /v1/acl/token', root({ body: { Description: 'loc', Local: true } }));
  t(
    'token create with expiration',
    'PUT /v1/acl/token',
    root({ body: { Description: 'exp', ExpirationTTL: '10m' }, capture: { exa: 'AccessorID' } }),
  );
  t('token create with short expiration', 'PUT /v1/acl/token', root({ body: { ExpirationTTL: '1s' } }));
  t('token create with long expiration', 'PUT /v1/acl/token', root({ body: { ExpirationTTL: '100h' } }));
  t('token create broken json', 'PUT /v1/acl/token', root({ body: '{' }));
  t('token create empty', 'PUT /v1/acl/token', root({ body: {} }));
  t('token create without token', 'PUT /v1/acl/token', { body: {} });
  t('token create by the reader', 'PUT /v1/acl/token', as('reader', { body: {} }));
  t(
    'token update',
    'PUT /v1/acl/token/{{ra}}',
    root({ body: { Description: 'reader two', Policies: [{ Name: 'tk-read' }] } }),
  );
  t(
    'token update changes the secret',
    'PUT /v1/acl/token/{{ra}}',
    root({ body: { SecretID: NONE, Policies: [{ Name: 'tk-read' }] } }),
  );
  t('token update unknown', `PUT /v1/acl/token/${NONE}`, root({ body: { Description: 'x' } }));
  t('token update with other accessor', 'PUT /v1/acl/token/{{ra}}', root({ body: { AccessorID: NONE } }));
  t(
    'token clone',
    'PUT /v1/acl/token/{{ra}}/clone',
    root({ body: { Description: 'clone' }, capture: { ca: 'AccessorID', cloned: 'SecretID' } }),
  );
  t('token clone without body', 'PUT /v1/acl/token/{{ra}}/clone', root({ body: '' }));
  t('token clone unknown', `PUT /v1/acl/token/${NONE}/clone`, root({ body: {} }));
  t('token read by the reader', 'GET /v1/acl/token/{{ra}}', as('reader'));
  t('tokens by policy', 'GET /v1/acl/tokens?policy={{pa}}', root({ unordered: ['$'] }));
  t('tokens by role', `GET /v1/acl/tokens?role=${NONE}`, root());
  t('token delete own', 'DELETE /v1/acl/token/{{rootacc}}', root());
  t('token delete', 'DELETE /v1/acl/token/{{ca}}', root());
  t('token deleted', 'GET /v1/acl/token/{{ca}}', root());
  t('token delete again', 'DELETE /v1/acl/token/{{ca}}', root());
  t('deleted token is refused', 'GET /v1/acl/token/self', as('cloned'));
});

export const roles = scenario('acl-role', 'acl', (t, f) => {
  reader(f, 'role-read');
  ops(f, 'role-ops');
  f(
    'node',
    'PUT /v1/catalog/register',
    root({ body: { Node: 'an', Address: '10.0.0.1', Service: { Service: 'db', Port: 1 } } }),
  );
  t('roles', 'GET /v1/acl/roles', root());
  t(
    'role create',
    'PUT /v1/acl/role',
    root({
      body: {
        Name: 'r1',
        Description: 'd',
        Policies: [{ Name: 'role-read' }],
        ServiceIdentities: [{ ServiceName: 'web' }],
      },
      capture: { rid: 'ID' },
    }),
  );
  t('role read', 'GET /v1/acl/role/{{rid}}', root());
  t('role by name', 'GET /v1/acl/role/name/r1', root());
  t('role by unknown name', 'GET /v1/acl/role/name/nothing', root());
  t('role unknown', `GET /v1/acl/role/${NONE}`, root());
  t('role duplicate', 'PUT /v1/acl/role', root({ body: { Name: 'r1', Policies: [{ Name: 'role-read' }] } }));
  t('role without name', 'PUT /v1/acl/role', root({ body: { Policies: [{ Name: 'role-read' }] } }));
  t('role without policies', 'PUT /v1/acl/role', root({ body: { Name: 'r2' } }));
  t('role with unknown policy', 'PUT /v1/acl/role', root({ body: { Name: 'r3', Policies: [{ Name: 'nothing' }] } }));
  t('role update', 'PUT /v1/acl/role/{{rid}}', root({ body: { Name: 'r1b', Policies: [{ Name: 'role-ops' }] } }));
  t(
    'role update unknown',
    `PUT /v1/acl/role/${NONE}`,
    root({ body: { Name: 'r9', Policies: [{ Name: 'role-ops' }] } }),
  );
  t(
    'token with role',
    'PUT /v1/acl/token',
    root({
      body: { Description: 'by role', Roles: [{ Name: 'r1b' }] },
      capture: { rta: 'AccessorID', byrole: 'SecretID' },
    }),
  );
  t('token with unknown role', 'PUT /v1/acl/token', root({ body: { Roles: [{ Name: 'nothing' }] } }));
  t('role gives rights', 'GET /v1/catalog/node/an', as('byrole'));
  t('roles by policy', 'GET /v1/acl/roles?policy={{po}}', root());
  t('tokens by its role', 'GET /v1/acl/tokens?role={{rid}}', root());
  t('role delete', 'DELETE /v1/acl/role/{{rid}}', root());
  t('role deleted', 'GET /v1/acl/role/{{rid}}', root());
  t('role delete again', 'DELETE /v1/acl/role/{{rid}}', root());
  t('token after its role was deleted', 'GET /v1/acl/token/{{rta}}', root());
  t('rights after the role was deleted', 'GET /v1/catalog/node/an', as('byrole'));
});

// gone since 1.11
export const legacy = scenario('acl-legacy', 'acl', (t) => {
  t('translate', 'POST /v1/acl/rules/translate', root({ body: 'key "foo/" { policy = "read" }' }));
  t('legacy list', 'GET /v1/acl/list', root());
  t('legacy create', 'PUT /v1/acl/create', root({ body: { Name: 'legacy', Type: 'client' } }));
});

export default [bootstrap, policies, tokens, roles, legacy];
