// What came to access control after 1.8: profile acl. `root` is captured by acl-bootstrap (20-acl.mjs).
import { createSign, generateKeyPairSync } from 'node:crypto';
import { rulesOf, scenario } from '../../lib/scenario.mjs';

const as = (v, more = {}) => ({ headers: { 'X-Consul-Token': `{{${v}}}` }, ...more });
const root = (more = {}) => as('root', more);
const policy = (f, Name, Rules, v) =>
  f(`policy ${Name}`, 'PUT /v1/acl/policy', root({ body: { Name, Rules }, capture: { [v]: 'ID' } }));
const token = (f, Description, more, a, s) =>
  f(
    `token ${Description}`,
    'PUT /v1/acl/token',
    root({ body: { Description, ...more }, capture: { [a]: 'AccessorID', [s]: 'SecretID' } }),
  );

export const templated = scenario('acl-templated', 'acl', (t, f) => {
  const P = '/v1/acl/templated-policy';
  // the texts are every agent's own; what they grant is compared
  const own = {
    ignore: [
      '$.**.Description',
      '$.Description',
      '$.**.Schema',
      '$.Schema',
      '$.**.Template',
      '$.Template',
      '$.Rules',
      '$.**.Rules',
    ],
  };
  const grants = { ...own, extract: (r) => rulesOf(r.json.Template ?? r.json.Rules) };
  t('list', 'GET /v1/acl/templated-policies', root(own));
  t('list without token', 'GET /v1/acl/templated-policies');
  for (const n of ['service', 'node', 'dns', 'nomad-server', 'nomad-client', 'api-gateway'])
    t(`read ${n}`, `GET ${P}/name/builtin/${n}`, root(grants));
  t('read unknown', `GET ${P}/name/builtin/none`, root());
  t('read without a name', `GET ${P}/name/`, root());
  t('preview service', `POST ${P}/preview/builtin/service`, root({ body: { Name: 'web' }, ...grants }));
  t('preview node', `POST ${P}/preview/builtin/node`, root({ body: { Name: 'n1' }, ...grants }));
  t('preview dns', `POST ${P}/preview/builtin/dns`, root({ body: {}, ...grants }));
  t('preview service without a name', `POST ${P}/preview/builtin/service`, root({ body: {} }));
  t('preview service with a bad name', `POST ${P}/preview/builtin/service`, root({ body: { Name: 'A B' } }));
  t(
    'preview with an unknown variable',
    `POST ${P}/preview/builtin/service`,
    root({ body: { Name: 'web', Colour: 'red' } }),
  );
  t('preview unknown', `POST ${P}/preview/builtin/none`, root({ body: { Name: 'web' } }));
  t('preview broken json', `POST ${P}/preview/builtin/service`, root({ body: '{' }));
  t('preview by GET', `GET ${P}/preview/builtin/service`, root());
  t(
    'token',
    'PUT /v1/acl/token',
    root({
      body: {
        Description: 'templated',
        TemplatedPolicies: [
          { TemplateName: 'builtin/service', TemplateVariables: { Name: 'tp-web' }, Datacenters: ['dc1'] },
        ],
      },
      capture: { tpa: 'AccessorID', tps: 'SecretID' },
    }),
  );
  t(
    'token expanded',
    'GET /v1/acl/token/{{tpa}}?expanded=true',
    root({ ...own, extract: (r) => r.json.ExpandedPolicies.flatMap((p) => rulesOf(p.Rules)) }),
  );
  t(
    'token without variables',
    'PUT /v1/acl/token',
    root({ body: { TemplatedPolicies: [{ TemplateName: 'builtin/service' }] } }),
  );
  t(
    'token with an unknown template',
    'PUT /v1/acl/token',
    root({ body: { TemplatedPolicies: [{ TemplateName: 'builtin/none', TemplateVariables: { Name: 'x' } }] } }),
  );
  t(
    'token with a template that needs no variables',
    'PUT /v1/acl/token',
    root({
      body: { Description: 'dns', TemplatedPolicies: [{ TemplateName: 'builtin/dns' }] },
      capture: { tda: 'AccessorID' },
    }),
  );
  t(
    'token may register its service',
    'PUT /v1/agent/service/register',
    as('tps', { body: { Name: 'tp-web', Port: 1 } }),
  );
  t(
    'token may not register another',
    'PUT /v1/agent/service/register',
    as('tps', { body: { Name: 'tp-api', Port: 1 } }),
  );
  f('clean service', 'PUT /v1/agent/service/deregister/tp-web', root());
  t(
    'role',
    'PUT /v1/acl/role',
    root({
      body: {
        Name: 'tp-role',
        TemplatedPolicies: [{ TemplateName: 'builtin/node', TemplateVariables: { Name: 'n1' } }],
      },
      capture: { tpr: 'ID' },
    }),
  );
  t('role read', 'GET /v1/acl/role/{{tpr}}', root());
  f('clean role', 'DELETE /v1/acl/role/{{tpr}}', root());
  for (const v of ['tpa', 'tda']) f(`clean token ${v}`, `DELETE /v1/acl/token/{{${v}}}`, root());
});

// JSON web tokens, signed with a key that is made in each run
const keys = generateKeyPairSync('ec', { namedCurve: 'P-256' });
const strangers = generateKeyPairSync('ec', { namedCurve: 'P-256' });
const pub = keys.publicKey.export({ type: 'spki', format: 'pem' });
const b64u = (x) => Buffer.from(typeof x === 'string' ? x : JSON.stringify(x)).toString('base64url');

function jwt(claims, key = keys.privateKey) {
  const now = Math.floor(Date.now() / 1000);
  const text = `${b64u({ alg: 'ES256', typ: 'JWT' })}.${b64u({ iss: 'conf', aud: 'consul', sub: 'someone', iat: now - 5, nbf: now - 5, exp: now + 3600, ...claims })}`;
  return `${text}.${createSign('sha256').update(text).sign({ key, dsaEncoding: 'ieee-p1363' }).toString('base64url')}`;
}

export const login = scenario('acl-jwt', 'acl', (t, f) => {
  const Config = {
    JWTValidationPubKeys: [pub],
    JWTSupportedAlgs: ['ES256'],
    BoundIssuer: 'conf',
    BoundAudiences: ['consul'],
    ClaimMappings: { first_name: 'first', '/org/team': 'team' },
    ListClaimMappings: { groups: 'groups' },
  };
  const am = (more) =>
    root({
      body: {
        Name: 'jw',
        Type: 'jwt',
        Description: 'd',
        DisplayName: 'JW',
        MaxTokenTTL: '30m',
        TokenLocality: 'local',
        Config,
        ...more,
      },
    });
  const enter = (claims, key, more = {}) => ({
    body: () => Buffer.from(JSON.stringify({ AuthMethod: 'jw', BearerToken: jwt(claims, key), ...more })),
  });
  t('method', 'PUT /v1/acl/auth-method', am());
  t('method read', 'GET /v1/acl/auth-method/jw', root());
  t('method in the list', 'GET /v1/acl/auth-methods', root());
  t('method twice', 'PUT /v1/acl/auth-method', am());
  t(
    'method with both keys and an address',
    'PUT /v1/acl/auth-method',
    am({ Name: 'jx', Config: { JWTValidationPubKeys: [pub], JWKSURL: 'http://x' } }),
  );
  t('method without keys', 'PUT /v1/acl/auth-method', am({ Name: 'jx', Config: {} }));
  t('method with an unknown setting', 'PUT /v1/acl/auth-method', am({ Name: 'jx', Config: { Frob: 1 } }));
  t('method with a short life', 'PUT /v1/acl/auth-method', am({ Name: 'jx', MaxTokenTTL: '1s' }));
  t('method with an unknown locality', 'PUT /v1/acl/auth-method', am({ Name: 'jx', TokenLocality: 'moon' }));
  t('method of type oidc', 'PUT /v1/acl/auth-method', am({ Name: 'jx', Type: 'oidc' }));
  t('method changes its type', 'PUT /v1/acl/auth-method/jw', root({ body: { Type: 'kubernetes', Config: {} } }));
  t('login without a rule', 'POST /v1/acl/login', enter({ first_name: 'ann' }));
  policy(f, 'jw-kv', 'key_prefix "jw/" { policy = "read" }', 'jwp');
  f(
    'role',
    'PUT /v1/acl/role',
    root({ body: { Name: 'jw-ann', Policies: [{ Name: 'jw-kv' }] }, capture: { jwr: 'ID' } }),
  );
  const rule = (more) => root({ body: { AuthMethod: 'jw', Description: 'r', ...more } });
  t('rule for a role', 'PUT /v1/acl/binding-rule', {
    ...rule({ BindType: 'role', BindName: 'jw-${value.first}', Selector: 'value.first == ann' }),
    capture: { br1: 'ID' },
  });
  t('rule for a service', 'PUT /v1/acl/binding-rule', {
    ...rule({ BindType: 'service', BindName: 'svc-${value.team}', Selector: 'value.team == red' }),
    capture: { br2: 'ID' },
  });
  t('rule for a node', 'PUT /v1/acl/binding-rule', {
    ...rule({ BindType: 'node', BindName: 'node-${value.first}', Selector: '"nodes" in list.groups' }),
    capture: { br3: 'ID' },
  });
  t('rule for a policy', 'PUT /v1/acl/binding-rule', {
    ...rule({ BindType: 'policy', BindName: 'jw-kv', Selector: '"readers" in list.groups' }),
    capture: { br4: 'ID' },
  });
  t('rule for a templated policy', 'PUT /v1/acl/binding-rule', {
    ...rule({
      BindType: 'templated-policy',
      BindName: 'builtin/service',
      BindVars: { Name: '${value.first}-api' },
      Selector: '"apis" in list.groups',
    }),
    capture: { br5: 'ID' },
  });
  t(
    'rule for a templated policy without variables',
    'PUT /v1/acl/binding-rule',
    rule({ BindType: 'templated-policy', BindName: 'builtin/service' }),
  );
  t('rule of an unknown type', 'PUT /v1/acl/binding-rule', rule({ BindType: 'moon', BindName: 'x' }));
  t(
    'rule with a broken selector',
    'PUT /v1/acl/binding-rule',
    rule({ BindType: 'role', BindName: 'x', Selector: 'value.first ==' }),
  );
  t(
    'rule with an unknown selector',
    'PUT /v1/acl/binding-rule',
    rule({ BindType: 'role', BindName: 'x', Selector: 'value.shoe == 3' }),
  );
  t('rule with an unknown variable', 'PUT /v1/acl/binding-rule', rule({ BindType: 'role', BindName: '${value.shoe}' }));
  t('rule without a name', 'PUT /v1/acl/binding-rule', rule({ BindType: 'role' }));
  t('rule read', 'GET /v1/acl/binding-rule/{{br5}}', root());
  t('rules of the method', 'GET /v1/acl/binding-rules?authmethod=jw', root({ unordered: ['$'] }));
  t(
    'rule update',
    'PUT /v1/acl/binding-rule/{{br1}}',
    root({
      body: {
        AuthMethod: 'jw',
        Description: 'changed',
        BindType: 'role',
        BindName: 'jw-${value.first}',
        Selector: 'value.first == ann',
      },
    }),
  );
  t('login by role', 'POST /v1/acl/login', {
    ...enter({ first_name: 'ann' }, undefined, { Meta: { pod: 'p1' } }),
    capture: { la: 'AccessorID', ls: 'SecretID' },
  });
  t('self after login', 'GET /v1/acl/token/self', as('ls'));
  t('rights after login', 'GET /v1/kv/jw/none', as('ls'));
  t('no other rights after login', 'GET /v1/kv/else', as('ls'));
  t('login by service', 'POST /v1/acl/login', enter({ org: { team: 'red' } }));
  t('login by groups', 'POST /v1/acl/login', enter({ first_name: 'bob', groups: ['nodes', 'readers', 'apis'] }));
  t('login without any match', 'POST /v1/acl/login', enter({ first_name: 'carl' }));
  t('login with the key of a stranger', 'POST /v1/acl/login', enter({ first_name: 'ann' }, strangers.privateKey));
  t('login for another audience', 'POST /v1/acl/login', enter({ first_name: 'ann', aud: 'else' }));
  t('login of another issuer', 'POST /v1/acl/login', enter({ first_name: 'ann', iss: 'else' }));
  t(
    'login after the end',
    'POST /v1/acl/login',
    enter({ first_name: 'ann', exp: 1000000000, nbf: 900000000, iat: 900000000 }),
  );
  t('login with nonsense', 'POST /v1/acl/login', { body: { AuthMethod: 'jw', BearerToken: 'nonsense' } });
  t(
    'tokens of the method',
    'GET /v1/acl/tokens?authmethod=jw',
    root({ compare: 'none', extract: (r) => r.json.length }),
  );
  t('logout', 'POST /v1/acl/logout', as('ls'));
  t('logged out', 'GET /v1/acl/token/self', as('ls'));
  t('method delete', 'DELETE /v1/acl/auth-method/jw', root());
  t('its tokens are gone', 'GET /v1/acl/tokens?authmethod=jw', root({ until: (r) => r.json && r.json.length === 0 }));
  t('its rules are gone', 'GET /v1/acl/binding-rules?authmethod=jw', root());
  f('clean role', 'DELETE /v1/acl/role/{{jwr}}', root());
  f('clean policy', 'DELETE /v1/acl/policy/{{jwp}}', root());
});

export const filtered = scenario('acl-filtered', 'acl', (t, f) => {
  policy(
    f,
    'fi-read',
    'node "fi1" { policy = "read" } service "fi-web" { policy = "read" } key_prefix "fi/a" { policy = "list" }',
    'fip',
  );
  token(f, 'filtered', { Policies: [{ Name: 'fi-read' }] }, 'fia', 'fis');
  for (const [n, s] of [
    ['fi1', 'fi-web'],
    ['fi2', 'fi-api'],
  ])
    f(
      `node ${n}`,
      'PUT /v1/catalog/register',
      root({
        body: {
          Node: n,
          Address: '10.0.1.1',
          Service: { Service: s, Port: 1 },
          Check: { CheckID: `${n}c`, Name: 'c', Status: 'passing' },
        },
      }),
    );
  for (const k of ['fi/a', 'fi/b']) f(`key ${k}`, `PUT /v1/kv/${k}`, root({ body: 'x' }));
  f(
    'query',
    'POST /v1/query',
    root({ body: { Name: 'fi-q', Service: { Service: 'fi-api' } }, capture: { fiq: 'ID' } }),
  );
  f('intention', 'PUT /v1/connect/intentions/exact?source=a&destination=fi-api', root({ body: { Action: 'allow' } }));
  f('defaults', 'PUT /v1/config', root({ body: { Kind: 'service-defaults', Name: 'fi-api', Protocol: 'tcp' } }));
  f('event', 'PUT /v1/event/fire/fi-event', root());
  // only the header that tells of filtered results, and which names are left
  const names = (r) => [
    r.headers['x-consul-results-filtered-by-acls'] || null,
    [...r.text.matchAll(/"(fi-?\w+|fi\/\w)"/g)]
      .map((m) => m[1])
      .sort()
      .filter((x, i, a) => a.indexOf(x) === i),
  ];
  for (const p of [
    'catalog/nodes',
    'catalog/services',
    'catalog/service/fi-web',
    'catalog/service/fi-api',
    'catalog/node/fi1',
    'catalog/node/fi2',
    'catalog/node-services/fi2',
    'health/node/fi2',
    'health/service/fi-web',
    'health/checks/fi-api',
    'health/state/any',
    'kv/fi/?recurse',
    'kv/fi/?keys',
    'internal/ui/nodes',
    'internal/ui/services',
    'coordinate/nodes',
    'session/list',
    'query',
    'connect/intentions',
    'config/service-defaults',
    'agent/services',
    'agent/checks',
    'agent/members',
    'event/list',
  ]) {
    t(`${p} with some rights`, `GET /v1/${p}`, as('fis', { compare: 'none', extract: names }));
  }
  t('nodes without a token', 'GET /v1/catalog/nodes', { compare: 'none', extract: names });
  t('nodes with all rights', 'GET /v1/catalog/nodes', root({ compare: 'none', extract: names }));
  for (const n of ['fi1', 'fi2']) f(`clean ${n}`, 'PUT /v1/catalog/deregister', root({ body: { Node: n } }));
  f('clean query', 'DELETE /v1/query/{{fiq}}', root());
  f('clean intention', 'DELETE /v1/connect/intentions/exact?source=a&destination=fi-api', root());
  f('clean defaults', 'DELETE /v1/config/service-defaults/fi-api', root());
  f('clean keys', 'DELETE /v1/kv/fi/?recurse', root());
  f('clean token', 'DELETE /v1/acl/token/{{fia}}', root());
  f('clean policy', 'DELETE /v1/acl/policy/{{fip}}', root());
});

export const denied = scenario('acl-denied', 'acl', (t, f) => {
  token(f, 'powerless', {}, 'nba', 'nbs');
  const no = (title, line, body) => t(title, line, as('nbs', body === undefined ? {} : { body }));
  no('peering token', 'POST /v1/peering/token', { PeerName: 'x' });
  no('peering delete', 'DELETE /v1/peering/x');
  no('exported services', 'GET /v1/exported-services');
  no('imported services', 'GET /v1/imported-services');
  no('autopilot state', 'GET /v1/operator/autopilot/state');
  no('autopilot health', 'GET /v1/operator/autopilot/health');
  no('usage', 'GET /v1/operator/usage');
  no('transfer leader', 'POST /v1/operator/raft/transfer-leader');
  no('raft peer', 'DELETE /v1/operator/raft/peer?id=x');
  no('mesh entry', 'PUT /v1/config', { Kind: 'mesh' });
  no('mesh entry read', 'GET /v1/config/mesh/mesh');
  no('proxy defaults read', 'GET /v1/config/proxy-defaults/global');
  no('intentions entry', 'PUT /v1/config', {
    Kind: 'service-intentions',
    Name: 'web',
    Sources: [{ Name: 'a', Action: 'allow' }],
  });
  no('intention', 'PUT /v1/connect/intentions/exact?source=a&destination=b', { Action: 'allow' });
  no('intention read', 'GET /v1/connect/intentions/exact?source=a&destination=b');
  no('intention match', 'GET /v1/connect/intentions/match?by=destination&name=b');
  no('api gateway', 'PUT /v1/config', {
    Kind: 'api-gateway',
    Name: 'gw',
    Listeners: [{ Name: 'a', Port: 1, Protocol: 'tcp' }],
  });
  no('certificate', 'PUT /v1/config', {
    Kind: 'file-system-certificate',
    Name: 'c',
    Certificate: '/a',
    PrivateKey: '/b',
  });
  no('exported services entry', 'PUT /v1/config', {
    Kind: 'exported-services',
    Name: 'default',
    Services: [{ Name: 'a', Consumers: [{ Peer: 'b' }] }],
  });
  no('virtual ip', 'PUT /v1/internal/service-virtual-ip', { Service: 'a', ManualVIPs: [] });
  no('discovery chain', 'GET /v1/discovery-chain/web');
  no('service topology', 'GET /v1/internal/ui/service-topology/web?kind=');
  no('templated policy preview', 'POST /v1/acl/templated-policy/preview/builtin/service', { Name: 'web' });
  no('auth methods', 'GET /v1/acl/auth-methods');
  no('binding rule', 'PUT /v1/acl/binding-rule', { AuthMethod: 'x', BindType: 'service', BindName: 'y' });
  no('roles', 'GET /v1/acl/roles');
  t('agent version', 'GET /v1/agent/version', as('nbs', { ignore: ['$.SHA'] }));
  no('agent host', 'GET /v1/agent/host');
  no('agent token', 'PUT /v1/agent/token/dns', { Token: 'x' });
  no('agent service of another', 'GET /v1/agent/service/none');
  no('agent health by name', 'GET /v1/agent/health/service/name/web');
  no('agent maintenance', 'PUT /v1/agent/maintenance?enable=true');
  no('debug', 'GET /debug/pprof/');
  no('metrics for prometheus', 'GET /v1/agent/metrics?format=prometheus');
  no('ca configuration', 'PUT /v1/connect/ca/configuration', { Provider: 'consul' });
  no('coordinates', 'PUT /v1/coordinate/update', {
    Node: 'x',
    Coord: { Vec: [1, 2, 3, 4, 5, 6, 7, 8], Error: 1, Adjustment: 0, Height: 0 },
  });
  no('txn on a node', 'PUT /v1/txn', [{ Node: { Verb: 'set', Node: { Node: 'x', Address: '1.1.1.1' } } }]);
  no('txn on a service', 'PUT /v1/txn', [{ Service: { Verb: 'get', Node: 'x', Service: { ID: 'y', Service: 'y' } } }]);
  f('clean', 'DELETE /v1/acl/token/{{nba}}', root());
});

export default [templated, login, filtered, denied];
