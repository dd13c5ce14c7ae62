// Rare and invalid requests about tokens, policies and roles: profile acl. `root` is captured by acl-bootstrap (20-acl.mjs).
import { scenario } from '../../lib/scenario.mjs';

const NONE = '11111111-2222-3333-4444-555555555555';
const MANAGEMENT = '00000000-0000-0000-0000-000000000001';
const READ_ONLY = '00000000-0000-0000-0000-000000000002';
const as = (v, more = {}) => ({ headers: { 'X-Consul-Token': `{{${v}}}` }, ...more });
const root = (body, more = {}) => as('root', body === undefined ? more : { body, ...more });

const policies = scenario('acl-policy-corners', 'acl', (t, f) => {
  const create = (title, body, more) => t(title, 'PUT /v1/acl/policy', root(body, more));
  create('name with a slash', { Name: 'co/x', Rules: '' }, { capture: { cox: 'ID' } });
  t('by name with a slash', 'GET /v1/acl/policy/name/co/x', root());
  t('by name in other letters', 'GET /v1/acl/policy/name/CO%2FX', root());
  t('by no name', 'GET /v1/acl/policy/name/', root());
  create('name in other letters', { Name: 'CO/X', Rules: '' });
  create('reserved name', { Name: 'builtin/x', Rules: '' });
  create('two slashes', { Name: 'a/b/c', Rules: '' });
  create('long name', { Name: 'x'.repeat(129), Rules: '' });
  create('no datacenters', { Name: 'co-none', Rules: '', Datacenters: [] }, { capture: { con: 'ID' } });
  create('name of another type', { Name: 1 });
  create('list', []);
  create('null', 'null');
  t('rename to a taken name', 'PUT /v1/acl/policy/{{cox}}', root({ Name: 'co-none', Rules: '' }));
  t('rename to other letters', 'PUT /v1/acl/policy/{{cox}}', root({ Name: 'Co/X', Rules: '' }));
  t(
    'what was read is written',
    'PUT /v1/acl/policy/{{cox}}',
    root({ ID: '{{cox}}', Name: 'co/x', Description: 'changed', Rules: '', Hash: 'x', CreateIndex: 7, ModifyIndex: 9 }),
  );
  t('malformed id', 'PUT /v1/acl/policy/x', root({ Name: 'y', Rules: '' }));
  t('update without an id', 'PUT /v1/acl/policy/', root({ Name: 'co-new', Rules: '' }, { capture: { conew: 'ID' } }));
  t(
    'datacenters of the management policy',
    `PUT /v1/acl/policy/${MANAGEMENT}`,
    root({ Name: 'global-management', Rules: '', Datacenters: ['dc1'] }),
  );
  t('delete the read-only policy', `DELETE /v1/acl/policy/${READ_ONLY}`, root());
  t('delete a malformed id', 'DELETE /v1/acl/policy/x', root());
  t('delete an unknown id', `DELETE /v1/acl/policy/${NONE}`, root());
  t('delete without an id', 'DELETE /v1/acl/policy/', root());
  t('delete without a token', 'DELETE /v1/acl/policy/{{cox}}');
  for (const v of ['cox', 'con', 'conew']) f(`clean ${v}`, `DELETE /v1/acl/policy/{{${v}}}`, root());
});

const tokens = scenario('acl-token-corners', 'acl', (t, f) => {
  const create = (title, body, more) => t(title, 'PUT /v1/acl/token', root(body, more));
  f('policy', 'PUT /v1/acl/policy', root({ Name: 'ct', Rules: 'acl = "read"' }, { capture: { ctp: 'ID' } }));
  f(
    'role',
    'PUT /v1/acl/role',
    root(
      { Name: 'ct', Policies: [{ Name: 'ct' }], NodeIdentities: [{ NodeName: 'n', Datacenter: 'dc1' }] },
      { capture: { ctr: 'ID' } },
    ),
  );
  create(
    'links twice',
    { Policies: [{ Name: 'CT' }, { ID: '{{ctp}}' }], Roles: [{ Name: 'ct' }, { ID: '{{ctr}}' }] },
    { capture: { cta: 'AccessorID', cts: 'SecretID' } },
  );
  create(
    'identities twice',
    {
      ServiceIdentities: [
        { ServiceName: 'ct-web', Datacenters: ['dc2', 'dc1'] },
        { ServiceName: 'ct-web', Datacenters: ['dc3'] },
      ],
      NodeIdentities: [
        { NodeName: 'n', Datacenter: 'dc1' },
        { NodeName: 'n', Datacenter: 'dc1' },
      ],
      TemplatedPolicies: [
        { TemplateName: 'builtin/service', TemplateVariables: { Name: 'ct-api' } },
        { TemplateName: 'builtin/service', TemplateVariables: { Name: 'ct-api' } },
      ],
    },
    { capture: { cti: 'AccessorID' } },
  );
  create('reserved accessor', { AccessorID: '00000000-0000-0000-0000-000000000009' });
  create('malformed accessor', { AccessorID: 'x' });
  create('auth method', { AuthMethod: 'none' });
  create('both kinds of expiry', { ExpirationTTL: '2h', ExpirationTime: '2999-01-01T00:00:00Z' });
  create('expiry in the past', { ExpirationTime: '2020-01-01T00:00:00Z' });
  create('expiry in the far future', { ExpirationTime: '2200-01-01T00:00:00Z' }, { capture: { ctx: 'AccessorID' } });
  create('negative life', { ExpirationTTL: '-5s' });
  create('life as nonsense', { ExpirationTTL: 'soon' });
  create('life as a number', { ExpirationTTL: 7200000000000 }, { capture: { ctn: 'AccessorID' } });
  create('datacenters of a local token', {
    Local: true,
    ServiceIdentities: [{ ServiceName: 'a', Datacenters: ['dc1'] }],
  });
  create('service identity without a name', { ServiceIdentities: [{}] });
  create('node identity without a name', { NodeIdentities: [{ Datacenter: 'dc1' }] });
  create('node identity without a datacenter', { NodeIdentities: [{ NodeName: 'n' }] });
  create('node identity with a bad name', { NodeIdentities: [{ NodeName: 'N N', Datacenter: 'dc1' }] });
  create('templated policy without a template', { TemplatedPolicies: [{}] });
  create('templated policy for a gateway without a name', {
    TemplatedPolicies: [{ TemplateName: 'builtin/api-gateway', TemplateVariables: {} }],
  });
  create('templated policy for a node with a bad name', {
    TemplatedPolicies: [{ TemplateName: 'builtin/node', TemplateVariables: { Name: 'N N' } }],
  });
  create('list', []);
  const update = (title, body, more) => t(title, 'PUT /v1/acl/token/{{cta}}', root(body, more));
  update('update to local', { Local: true });
  update('update of the life', { ExpirationTTL: '2h' });
  update('update of the end', { ExpirationTime: '2999-01-01T00:00:00Z' });
  update('update of the auth method', { AuthMethod: 'x' });
  update('update with what was read', {
    Description: 'changed',
    AccessorID: '{{cta}}',
    SecretID: '{{cts}}',
    Policies: [{ ID: '{{ctp}}', Name: 'old name' }],
    Roles: [{ ID: '{{ctr}}' }],
    CreateTime: '2020-01-01T00:00:00Z',
    Hash: 'x',
    CreateIndex: 1,
    ModifyIndex: 2,
  });
  t('update of a malformed accessor', 'PUT /v1/acl/token/x', root({}));
  t(
    'update without an accessor',
    'PUT /v1/acl/token/',
    root({ Description: 'made by an update' }, { capture: { ctu: 'AccessorID' } }),
  );
  t(
    'update of the anonymous token',
    'PUT /v1/acl/token/00000000-0000-0000-0000-000000000002',
    root({ Description: 'Anonymous Token' }),
  );
  t('clone of a malformed accessor', 'PUT /v1/acl/token/x/clone', root({}));
  t('clone keeps the description', 'PUT /v1/acl/token/{{cti}}/clone', root({}, { capture: { ctc: 'AccessorID' } }));
  t('read with acl:read', 'GET /v1/acl/token/{{cti}}', as('cts'));
  t('list with acl:read', 'GET /v1/acl/tokens?role={{ctr}}', as('cts'));
  t('self with acl:read', 'GET /v1/acl/token/self', as('cts'));
  t(
    'expanded with a role',
    'GET /v1/acl/token/{{cta}}?expanded',
    root(undefined, {
      unordered: ['$.ExpandedPolicies'],
      ignore: ['$.ExpandedPolicies[].Rules', '$.ExpandedPolicies[].Description'],
    }),
  );
  t('expanded without anything', 'GET /v1/acl/token/{{ctu}}?expanded=false', root());
  t('by service', 'GET /v1/acl/tokens?servicename=ct-web', root(undefined, { unordered: ['$'] }));
  t('by the service of a template', 'GET /v1/acl/tokens?servicename=CT-API', root(undefined, { unordered: ['$'] }));
  t('by an unknown auth method', 'GET /v1/acl/tokens?authmethod=none', root());
  t('by two properties', 'GET /v1/acl/tokens?authmethod=none&servicename=a', root());
  t('by a malformed policy', 'GET /v1/acl/tokens?policy=x', root());
  t('by a malformed role', 'GET /v1/acl/tokens?role=x', root());
  t('in an unknown datacenter', 'GET /v1/acl/tokens?dc=moon', root());
  t('delete a malformed accessor', 'DELETE /v1/acl/token/x', root());
  t('delete without an accessor', 'DELETE /v1/acl/token/', root());
  t('delete with acl:read', 'DELETE /v1/acl/token/{{cta}}', as('cts'));
  t('bootstrap with a secret', 'PUT /v1/acl/bootstrap', { body: { BootstrapSecret: NONE }, compare: 'none' });
  t('bootstrap with an unknown member', 'PUT /v1/acl/bootstrap', { body: { Secret: NONE } });
  t('replication from an unknown datacenter', 'GET /v1/acl/replication?dc=moon', root());
  for (const v of ['cta', 'cti', 'ctx', 'ctn', 'ctu', 'ctc']) f(`clean ${v}`, `DELETE /v1/acl/token/{{${v}}}`, root());
  f('clean role', 'DELETE /v1/acl/role/{{ctr}}', root());
  f('clean policy', 'DELETE /v1/acl/policy/{{ctp}}', root());
});

const roles = scenario('acl-role-corners', 'acl', (t, f) => {
  const create = (title, body, more) => t(title, 'PUT /v1/acl/role', root(body, more));
  create('one', { Name: 'cr-one', Description: '' }, { capture: { cr1: 'ID' } });
  create('another', { Name: 'cr-two' }, { capture: { cr2: 'ID' } });
  create('name in other letters', { Name: 'CR-one' });
  create('name with a slash', { Name: 'a/b' });
  create('an id of its own', { ID: NONE, Name: 'cr-three' });
  create('unknown policy id', { Name: 'cr-three', Policies: [{ ID: NONE }] });
  create('service identity without a name', { Name: 'cr-three', ServiceIdentities: [{}] });
  create('service identity with a bad name', { Name: 'cr-three', ServiceIdentities: [{ ServiceName: 'A' }] });
  create('node identity without a datacenter', { Name: 'cr-three', NodeIdentities: [{ NodeName: 'n' }] });
  create('templated policy without a template', { Name: 'cr-three', TemplatedPolicies: [{}] });
  create('templated policy with an unknown template', { Name: 'cr-three', TemplatedPolicies: [{ TemplateName: 'x' }] });
  create('templated policy without variables', {
    Name: 'cr-three',
    TemplatedPolicies: [{ TemplateName: 'builtin/node' }],
  });
  create('broken json', '{');
  t('rename to a taken name', 'PUT /v1/acl/role/{{cr2}}', root({ Name: 'cr-one' }));
  t('rename to other letters', 'PUT /v1/acl/role/{{cr2}}', root({ Name: 'CR-two' }));
  t('update with another id', 'PUT /v1/acl/role/{{cr2}}', root({ ID: NONE, Name: 'cr-two' }));
  t('malformed id', 'PUT /v1/acl/role/x', root({ Name: 'y' }));
  t('read a malformed id', 'GET /v1/acl/role/x', root());
  t('read without an id', 'GET /v1/acl/role/', root());
  t('read by no name', 'GET /v1/acl/role/name/', root());
  t('by an unknown policy', `GET /v1/acl/roles?policy=${NONE}`, root());
  t('by a malformed policy', 'GET /v1/acl/roles?policy=x', root());
  t('all', 'GET /v1/acl/roles', root(undefined, { where: (x) => x.Name.toLowerCase().startsWith('cr-') }));
  t('delete a malformed id', 'DELETE /v1/acl/role/x', root());
  t('delete without an id', 'DELETE /v1/acl/role/', root());
  for (const v of ['cr1', 'cr2']) f(`clean ${v}`, `DELETE /v1/acl/role/{{${v}}}`, root());
});

const decisions = scenario('acl-authorize', 'acl', (t, f) => {
  const rules =
    'key_prefix "a/" { policy = "write" } key "a/x" { policy = "deny" } service "web" { policy = "write" } node_prefix "" { policy = "read" } operator = "read"';
  f('policy', 'PUT /v1/acl/policy', root({ Name: 'au', Rules: rules }, { capture: { aup: 'ID' } }));
  f(
    'token',
    'PUT /v1/acl/token',
    root({ Policies: [{ Name: 'au' }] }, { capture: { aua: 'AccessorID', aus: 'SecretID' } }),
  );
  const ask = (title, body, v = 'aus') => t(title, 'POST /v1/internal/acl/authorize', as(v, { body }));
  const one = (Resource, Access, Segment) => ({ Resource, Access, ...(Segment === undefined ? {} : { Segment }) });
  ask(
    'keys',
    ['read', 'list', 'write', 'write-prefix'].flatMap((access) =>
      ['a/1', 'a/x', 'a/', 'b'].map((name) => one('key', access, name)),
    ),
  );
  ask(
    'the rest',
    [
      'acl',
      'agent',
      'event',
      'intention',
      'keyring',
      'mesh',
      'node',
      'operator',
      'peering',
      'query',
      'service',
      'session',
    ].flatMap((resource) => ['read', 'write'].map((access) => one(resource, access, 'web'))),
  );
  ask('as root', [one('acl', 'write'), one('key', 'write-prefix', '')], 'root');
  ask('in other letters', [one('key', 'READ', 'a/1')]);
  ask('unknown resource', [one('moon', 'read')]);
  ask('unknown access', [one('service', 'list', 'web')]);
  ask('nothing', []);
  ask('null', 'null');
  ask('an object', {});
  ask('an unknown member', [{ Resource: 'key', Access: 'read', Name: 'x' }]);
  ask(
    'too many',
    Array.from({ length: 65 }, () => one('acl', 'read')),
  );
  t('without a token', 'POST /v1/internal/acl/authorize', { body: [one('key', 'read', 'a/1')] });
  t('with an unknown token', 'POST /v1/internal/acl/authorize', {
    headers: { 'X-Consul-Token': NONE },
    body: [one('key', 'read', 'a/1')],
  });
  f('clean token', 'DELETE /v1/acl/token/{{aua}}', root());
  f('clean policy', 'DELETE /v1/acl/policy/{{aup}}', root());
});

export default [policies, tokens, roles, decisions];
