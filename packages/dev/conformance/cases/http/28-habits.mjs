// Requests of tools that spell names differently, write out every field, or repeat themselves.
import { scenario } from '../../lib/scenario.mjs';

const root = { headers: { 'X-Consul-Token': '{{root}}' } };
const only = (extract) => ({ compare: 'none', extract });

const access = scenario('acl-habits', 'acl', (t) => {
  t('bootstrap again with the same secret', 'PUT /v1/acl/bootstrap', {
    body: { BootstrapSecret: '{{root}}' },
    ...only(({ text }) => text.replace(/\d+/, 'N')),
  });
  t('bootstrap again with an invalid secret', 'PUT /v1/acl/bootstrap', {
    body: { BootstrapSecret: 'x' },
    compare: 'none',
  });
  t('policy name escaped twice', 'GET /v1/acl/policy/name/builtin%252Fglobal-read-only', {
    ...root,
    ...only(({ json }) => json.Name),
  });
  t('login with an unknown method', 'POST /v1/acl/login', { body: { AuthMethod: 'unheard-of', BearerToken: 'x' } });
  t('description of a preview', 'POST /v1/acl/templated-policy/preview/builtin/dns', {
    ...root,
    body: {},
    ...only(({ json }) => json.Description),
  });
});

const protocol = scenario('capital-protocol', 'tuned', (t, f) => {
  const write = (title, body) => t(title, 'PUT /v1/config', { body });
  write('defaults', { Kind: 'proxy-defaults', Name: 'global', Config: { PROTOCOL: 'grpc' } });
  t(
    'chain',
    'GET /v1/discovery-chain/ledger',
    only(({ json }) => json.Chain.Protocol),
  );
  write('router', { Kind: 'service-router', Name: 'ledger' });
  f('remove the router', 'DELETE /v1/config/service-router/ledger');
  write('both spellings', { Kind: 'proxy-defaults', Name: 'global', Config: { Protocol: 'grpc', protocol: 'http' } });
  t(
    'chain with both spellings',
    'GET /v1/discovery-chain/ledger',
    only(({ json }) => json.Chain.Protocol),
  );
  f('remove the defaults', 'DELETE /v1/config/proxy-defaults/global');
});

const fields = scenario('all-fields', 'tuned', (t) => {
  const Check = { TTL: 0, Header: null, ScriptArgs: null, H2PingUseTLS: false };
  t('blank check', 'PUT /v1/agent/service/register', { body: { Name: 'blank', Check } });
  t('deregistration', 'PUT /v1/catalog/deregister', { body: { Node: 'absent', PeerName: '' } });
  t('virtual address', 'PUT /v1/internal/service-virtual-ip', {
    body: { Service: 'blank', ManualVIPs: ['10.8.0.1'], NodeMetaFilters: null, Source: {}, AllowStale: false },
  });
});

const external = scenario('external-node', 'tuned', (t, f) => {
  const Node = 'appliance';
  const Checks = ['UDP', 'H2PING', 'OSService'].map((Name) => ({
    Name,
    Status: 'passing',
    Definition: { [Name]: '{{STUB}}', Interval: '1h' },
  }));
  f('register', 'PUT /v1/catalog/register', { body: { Node, Address: '127.0.0.1', Checks } });
  t(
    'types of checks',
    `GET /v1/health/node/${Node}`,
    only(({ json }) => json.map(({ Type }) => Type)),
  );
  t(
    'version in the UI',
    `GET /v1/internal/ui/node/${Node}`,
    only(({ json }) => Object.keys(json.Meta)),
  );
  f('session', 'PUT /v1/session/create', {
    body: { Node, NodeChecks: ['UDP'], Checks: ['H2PING'] },
    capture: { session: 'ID' },
  });
  t('older checks of a session', 'GET /v1/session/info/{{session}}');
  const Proxy = { DestinationServiceName: 'till', Upstreams: [{ DestinationName: 'ledger', LocalBindPort: 7000 }] };
  t('upstreams in a transaction', 'PUT /v1/txn', {
    body: [
      { Service: { Verb: 'set', Node, Service: { Kind: 'connect-proxy', Service: 'till-proxy', Port: 7001, Proxy } } },
    ],
    ...only(({ json }) => json.Results[0].Service.Proxy.Upstreams?.length ?? 0),
  });
});

const maintenance = scenario('replaced-checks', 'tuned', (t, f) => {
  const body = { Name: 'oven' };
  f('register', 'PUT /v1/agent/service/register', { body });
  f('maintenance', 'PUT /v1/agent/service/maintenance/oven?enable=true');
  f('register again', 'PUT /v1/agent/service/register?replace-existing-checks', { body });
  t('maintenance afterwards', 'GET /v1/agent/health/service/id/oven?format=text');
});

const kept = scenario('kept-checks', 'tuned', (t, f) => {
  f('register', 'PUT /v1/agent/service/register', { body: { Name: 'kiln', Check: { TTL: '1h' } } });
  f('register again', 'PUT /v1/agent/service/register?replace-existing-checks=false', { body: { Name: 'kiln' } });
  t('health afterwards', 'GET /v1/agent/health/service/id/kiln?format=text');
});

const mistakes = scenario('two-mistakes', 'tuned', (t) => {
  t('unknown datacenter and invalid wait', 'GET /v1/catalog/nodes?dc=nowhere&wait=soon');
  t('unknown datacenter and two modes', 'GET /v1/kv/a?dc=nowhere&stale&consistent');
});

const caches = scenario('cache-headers', 'tuned', (t) => {
  t('ingress health', 'GET /v1/health/ingress/till?cached');
  t('chain', 'GET /v1/discovery-chain/till?cached', { compare: 'none' });
  t('chain without overrides', 'POST /v1/discovery-chain/till?cached', { body: {}, compare: 'none' });
});

const keys = scenario('unvalidated-keys', 'tuned', (t) => {
  t('write', 'PUT /v1/kv/spaced%20', { body: 'x' });
  t('read', 'GET /v1/kv/spaced%20');
  t('delete', 'DELETE /v1/kv/spaced%20');
  t('read of a valid key', 'GET /v1/kv/spaced');
});

const sizes = scenario('raised-limits', 'tuned', (t) => {
  const value = Buffer.alloc(3 << 20, 'state');
  const set = (bytes) => [{ KV: { Verb: 'set', Key: 'state', Value: bytes.toString('base64') } }];
  t('largest value', 'PUT /v1/kv/state', { body: value });
  t(
    'read',
    'GET /v1/kv/state?raw',
    only(({ body }) => body.equals(value)),
  );
  t('transaction', 'PUT /v1/txn', { body: set(Buffer.alloc(value.length)) });
  t('one byte more', 'PUT /v1/txn', { body: set(Buffer.alloc(value.length + 1)) });
});

export default [access, sizes, protocol, fields, external, maintenance, kept, mistakes, caches, keys];
