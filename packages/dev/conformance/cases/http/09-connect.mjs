import { scenario } from '../../lib/scenario.mjs';

const put = 'PUT /v1/config';

export const config = scenario('config', 'dev', (t, f) => {
  t('list empty', 'GET /v1/config/service-defaults');
  t('list unknown kind', 'GET /v1/config/sorcery');
  t('list without kind', 'GET /v1/config/');
  t('get unknown', 'GET /v1/config/service-defaults/nothing');
  t('get unknown kind', 'GET /v1/config/sorcery/x');
  t('service defaults', put, {
    body: {
      Kind: 'service-defaults',
      Name: 'cweb',
      Protocol: 'http',
      MeshGateway: { Mode: 'local' },
      Expose: { Checks: true, Paths: [{ Path: '/m', LocalPathPort: 1, ListenerPort: 2, Protocol: 'http' }] },
    },
  });
  t('service defaults get', 'GET /v1/config/service-defaults/cweb', { capture: { CM: 'ModifyIndex' } });
  t('service defaults snake case', put, {
    body: {
      kind: 'service-defaults',
      name: 'csnake',
      protocol: 'tcp',
      mesh_gateway: { mode: 'remote' },
      external_sni: 'x.example',
    },
  });
  t('service defaults snake get', 'GET /v1/config/service-defaults/csnake');
  t('service defaults list', 'GET /v1/config/service-defaults');
  t('proxy defaults', put, {
    body: { Kind: 'proxy-defaults', Name: 'global', Config: { a: 1, b: { c: 'd', e: [1, 2] }, f: true } },
  });
  t('proxy defaults get', 'GET /v1/config/proxy-defaults/global');
  t('proxy defaults under another name', put, { body: { Kind: 'proxy-defaults', Name: 'other', Config: {} } });
  t('no kind', put, { body: { Name: 'x' } });
  t('no name', put, { body: { Kind: 'service-defaults' } });
  t('unknown kind', put, { body: { Kind: 'sorcery', Name: 'x' } });
  t('unknown field', put, { body: { Kind: 'service-defaults', Name: 'x', Frob: 1 } });
  t('broken json', put, { body: '{' });
  t('empty body', put, { body: '' });
  t('json array', put, { body: '[]' });
  t('bad mesh gateway mode', put, { body: { Kind: 'service-defaults', Name: 'x', MeshGateway: { Mode: 'moon' } } });
  t('cas wrong', 'PUT /v1/config?cas=1', { body: { Kind: 'service-defaults', Name: 'cweb', Protocol: 'grpc' } });
  t('cas zero on existing', 'PUT /v1/config?cas=0', {
    body: { Kind: 'service-defaults', Name: 'cweb', Protocol: 'grpc' },
  });
  t('cas right', 'PUT /v1/config?cas={{CM}}', { body: { Kind: 'service-defaults', Name: 'cweb', Protocol: 'http' } });
  t('cas create', 'PUT /v1/config?cas=0', { body: { Kind: 'service-defaults', Name: 'cnew', Protocol: 'http' } });
  t('cas not a number', 'PUT /v1/config?cas=x', { body: { Kind: 'service-defaults', Name: 'cnew', Protocol: 'http' } });
  t('resolver', put, {
    body: {
      Kind: 'service-resolver',
      Name: 'cweb',
      DefaultSubset: 'v1',
      Subsets: {
        v1: { Filter: 'Service.Meta.version == v1' },
        v2: { Filter: 'Service.Meta.version == v2', OnlyPassing: true },
      },
      ConnectTimeout: '15s',
      Failover: { '*': { Datacenters: ['dc2'] } },
    },
  });
  t('resolver get', 'GET /v1/config/service-resolver/cweb');
  t('resolver bad default subset', put, { body: { Kind: 'service-resolver', Name: 'cx', DefaultSubset: 'nope' } });
  t('resolver bad filter', put, { body: { Kind: 'service-resolver', Name: 'cx', Subsets: { v1: { Filter: '===' } } } });
  t('resolver redirect and failover', put, {
    body: { Kind: 'service-resolver', Name: 'cx', Redirect: { Service: 'y' }, Failover: { '*': { Service: 'z' } } },
  });
  t('resolver empty redirect', put, { body: { Kind: 'service-resolver', Name: 'cx', Redirect: {} } });
  t('resolver negative timeout', put, { body: { Kind: 'service-resolver', Name: 'cx', ConnectTimeout: '-1s' } });
  t('resolver redirect into another protocol', put, {
    body: { Kind: 'service-resolver', Name: 'cred', Redirect: { Service: 'cweb', ServiceSubset: 'v2' } },
  });
  f('defaults of the redirecting service', put, { body: { Kind: 'service-defaults', Name: 'cred', Protocol: 'http' } });
  t('resolver redirect', put, {
    body: { Kind: 'service-resolver', Name: 'cred', Redirect: { Service: 'cweb', ServiceSubset: 'v2' } },
  });
  t('splitter', put, {
    body: {
      Kind: 'service-splitter',
      Name: 'cweb',
      Splits: [
        { Weight: 90, ServiceSubset: 'v1' },
        { Weight: 10, ServiceSubset: 'v2' },
      ],
    },
  });
  t('splitter get', 'GET /v1/config/service-splitter/cweb');
  t('splitter not 100', put, {
    body: { Kind: 'service-splitter', Name: 'cweb', Splits: [{ Weight: 90 }, { Weight: 5, ServiceSubset: 'v2' }] },
  });
  t('splitter without splits', put, { body: { Kind: 'service-splitter', Name: 'cweb', Splits: [] } });
  t('splitter on tcp service', put, { body: { Kind: 'service-splitter', Name: 'cplain', Splits: [{ Weight: 100 }] } });
  t('splitter duplicate', put, {
    body: {
      Kind: 'service-splitter',
      Name: 'cweb',
      Splits: [
        { Weight: 50, ServiceSubset: 'v1' },
        { Weight: 50, ServiceSubset: 'v1' },
      ],
    },
  });
  t('router', put, {
    body: {
      Kind: 'service-router',
      Name: 'cweb',
      Routes: [
        {
          Match: {
            HTTP: {
              PathPrefix: '/admin',
              Header: [{ Name: 'x', Exact: 'y' }],
              QueryParam: [{ Name: 'q', Present: true }],
              Methods: ['GET'],
            },
          },
          Destination: {
            Service: 'cnew',
            PrefixRewrite: '/',
            RequestTimeout: '5s',
            NumRetries: 3,
            RetryOnConnectFailure: true,
            RetryOnStatusCodes: [503],
          },
        },
      ],
    },
  });
  t('router get', 'GET /v1/config/service-router/cweb');
  t('router two paths', put, {
    body: {
      Kind: 'service-router',
      Name: 'cweb',
      Routes: [{ Match: { HTTP: { PathPrefix: '/a', PathExact: '/b' } } }],
    },
  });
  t('router path without slash', put, {
    body: { Kind: 'service-router', Name: 'cweb', Routes: [{ Match: { HTTP: { PathPrefix: 'a' } } }] },
  });
  t('router header without name', put, {
    body: { Kind: 'service-router', Name: 'cweb', Routes: [{ Match: { HTTP: { Header: [{ Exact: 'y' }] } } }] },
  });
  t('ingress gateway', put, {
    body: {
      Kind: 'ingress-gateway',
      Name: 'cig',
      Listeners: [
        { Port: 8080, Protocol: 'http', Services: [{ Name: 'cweb', Hosts: ['a.example'] }] },
        { Port: 9090, Protocol: 'tcp', Services: [{ Name: 'cplain' }] },
      ],
    },
  });
  t('ingress gateway get', 'GET /v1/config/ingress-gateway/cig');
  t('ingress gateway duplicate port', put, {
    body: {
      Kind: 'ingress-gateway',
      Name: 'cig2',
      Listeners: [
        { Port: 1, Protocol: 'tcp', Services: [{ Name: 'a' }] },
        { Port: 1, Protocol: 'tcp', Services: [{ Name: 'b' }] },
      ],
    },
  });
  t('ingress gateway bad protocol', put, {
    body: {
      Kind: 'ingress-gateway',
      Name: 'cig2',
      Listeners: [{ Port: 1, Protocol: 'moon', Services: [{ Name: 'a' }] }],
    },
  });
  t('ingress gateway tcp with two services', put, {
    body: {
      Kind: 'ingress-gateway',
      Name: 'cig2',
      Listeners: [{ Port: 1, Protocol: 'tcp', Services: [{ Name: 'a' }, { Name: 'b' }] }],
    },
  });
  t('terminating gateway', put, {
    body: {
      Kind: 'terminating-gateway',
      Name: 'ctg',
      Services: [{ Name: 'cplain', CAFile: '/ca', SNI: 's' }, { Name: '*' }],
    },
  });
  t('terminating gateway get', 'GET /v1/config/terminating-gateway/ctg');
  t('terminating gateway duplicate', put, {
    body: { Kind: 'terminating-gateway', Name: 'ctg2', Services: [{ Name: 'a' }, { Name: 'a' }] },
  });
  t('terminating gateway cert without key', put, {
    body: { Kind: 'terminating-gateway', Name: 'ctg2', Services: [{ Name: 'a', CertFile: 'x' }] },
  });
  t('gateway services of ingress', 'GET /v1/catalog/gateway-services/cig', { unordered: ['$'] });
  t('gateway services of terminating', 'GET /v1/catalog/gateway-services/ctg', { unordered: ['$'] });
  t('discovery chain default', 'GET /v1/discovery-chain/plainservice');
  t('discovery chain', 'GET /v1/discovery-chain/cweb');
  t('discovery chain redirect', 'GET /v1/discovery-chain/cred');
  t('discovery chain without name', 'GET /v1/discovery-chain/');
  t('discovery chain with overrides', 'POST /v1/discovery-chain/cweb', {
    body: { OverrideProtocol: 'tcp', OverrideConnectTimeout: '7s', OverrideMeshGateway: { Mode: 'remote' } },
  });
  t('discovery chain in another dc', 'GET /v1/discovery-chain/cweb?compile-dc=dc9');
  t('discovery chain broken json', 'POST /v1/discovery-chain/cweb', { body: '{' });
  t('defaults that break a splitter', put, {
    body: { Kind: 'service-defaults', Name: 'cweb', Protocol: 'tcp' },
    compare: 'none',
    extract: (r) => /inconsistent protocols|does not permit/.test(r.text),
  });
  t('delete resolver in use', 'DELETE /v1/config/service-resolver/cweb', {
    compare: 'none',
    extract: (r) => r.text.replace(/"v[12]"/, 'V'),
  });
  t('delete', 'DELETE /v1/config/service-defaults/csnake');
  t('deleted', 'GET /v1/config/service-defaults/csnake');
  t('delete again', 'DELETE /v1/config/service-defaults/csnake');
  t('delete unknown kind', 'DELETE /v1/config/sorcery/x');
  t('delete without name', 'DELETE /v1/config/service-defaults');
  for (const p of [
    'service-router/cweb',
    'service-splitter/cweb',
    'service-resolver/cred',
    'service-resolver/cweb',
    'ingress-gateway/cig',
    'terminating-gateway/ctg',
    'service-defaults/cweb',
    'service-defaults/cnew',
    'service-defaults/cred',
    'service-resolver/cx',
    'service-defaults/x',
    'proxy-defaults/other',
    'proxy-defaults/global',
  ])
    f(`clean ${p}`, `DELETE /v1/config/${p}`);
  t('list after cleaning', 'GET /v1/config/service-defaults');
});

export default [config];
