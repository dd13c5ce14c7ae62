import { scenario } from '../../lib/scenario.mjs';

// /v1/agent/health/service answers its checks in no particular order
const anyOrder = ['$', '$.Checks', '$[].Checks'];
const reg = 'PUT /v1/agent/service/register';
const chk = 'PUT /v1/agent/check/register';
const gone = (id) => `PUT /v1/agent/service/deregister/${id}`;

export const agent = scenario('agent', 'dev', (t, f) => {
  t('self', 'GET /v1/agent/self', {
    drop: ['$.DebugConfig', '$.Stats'],
    ignore: [
      '$.Config.Revision',
      '$.Config.Version',
      '$.Member.Tags.build',
      '$.Member.Tags.ft_*',
      '$.Member.Tags.use_tls',
      '$.Member.Protocol*',
      '$.Member.Delegate*',
      '$.Member.Tags.vsn*',
      '$.Member.Tags.raft_vsn',
      '$.Coord.**',
    ],
  });
  t('self has stats and debug config', 'GET /v1/agent/self', {
    compare: 'none',
    extract: (r) => [
      typeof r.json.Stats,
      typeof r.json.DebugConfig,
      Object.keys(r.json.Stats).includes('agent'),
      Object.keys(r.json.Stats).includes('raft'),
      Object.keys(r.json.Stats).includes('serf_lan'),
    ],
  });
  t('members', 'GET /v1/agent/members', {
    ignore: [
      '$[].Tags.build',
      '$[].Tags.ft_*',
      '$[].Tags.use_tls',
      '$[].Protocol*',
      '$[].Delegate*',
      '$[].Tags.vsn*',
      '$[].Tags.raft_vsn',
    ],
  });
  t('members wan', 'GET /v1/agent/members?wan=1', {
    ignore: [
      '$[].Tags.build',
      '$[].Tags.ft_*',
      '$[].Tags.use_tls',
      '$[].Protocol*',
      '$[].Delegate*',
      '$[].Tags.vsn*',
      '$[].Tags.raft_vsn',
    ],
  });
  t('members of a segment', 'GET /v1/agent/members?segment=alpha');
  t('members wan with a segment', 'GET /v1/agent/members?wan=1&segment=alpha');
  t('services at start', 'GET /v1/agent/services');
  t('checks at start', 'GET /v1/agent/checks');
  t('register minimal', reg, { body: { Name: 'mini' } });
  t('service minimal', 'GET /v1/agent/service/mini');
  t('minimal in the catalog', 'GET /v1/catalog/service/mini', {
    until: (r) => r.json && r.json.length === 1,
    ignore: ['$[].NodeMeta', '$[].TaggedAddresses', '$[].ServiceTaggedAddresses', '$[].ModifyIndex'],
  });
  t('register full', reg, {
    body: {
      ID: 'full1',
      Name: 'full',
      Tags: ['b', 'a'],
      Address: '10.5.0.1',
      Port: 8000,
      Meta: { k: 'v' },
      TaggedAddresses: { lan: { Address: '10.5.0.1', Port: 8000 }, wan: { Address: '5.5.5.5', Port: 80 } },
      EnableTagOverride: true,
      Weights: { Passing: 7, Warning: 3 },
      Check: { TTL: '30m', Notes: 'n', Status: 'warning' },
    },
  });
  t('service full', 'GET /v1/agent/service/full1');
  t('services', 'GET /v1/agent/services');
  t('checks of full', 'GET /v1/agent/checks');
  t('full in the catalog', 'GET /v1/health/service/full', {
    until: (r) => r.json && r.json.length === 1,
    ignore: ['$[].Node.**', '$[].**.ModifyIndex'],
  });
  t('register again changes it', reg, { body: { ID: 'full1', Name: 'full', Port: 8001 } });
  t('service changed', 'GET /v1/agent/service/full1');
  t('checks stay after re-registration', 'GET /v1/agent/checks?filter=ServiceID%20%3D%3D%20full1');
  t('register replacing checks', `${reg}?replace-existing-checks`, {
    body: { ID: 'full1', Name: 'full', Port: 8001, Checks: [{ CheckID: 'other', TTL: '10m' }] },
  });
  t('checks were replaced', 'GET /v1/agent/checks?filter=ServiceID%20%3D%3D%20full1');
  t('several checks', reg, {
    body: {
      ID: 'multi',
      Name: 'multi',
      Port: 1,
      Checks: [{ TTL: '10m' }, { TTL: '20m', Name: 'named' }, { CheckID: 'own-id', TTL: '30m', Notes: 'own' }],
      Check: { TTL: '40m' },
    },
  });
  t('ids of several checks', 'GET /v1/agent/checks?filter=ServiceID%20%3D%3D%20multi', {
    extract: (r) => Object.keys(r.json).sort(),
  });
  t('snake case registration', reg, {
    body: {
      id: 'snake',
      name: 'snake',
      tags: ['x'],
      port: 5,
      enable_tag_override: true,
      tagged_addresses: { lan: { address: '1.2.3.4', port: 5 } },
      check: { ttl: '10m', deregister_critical_service_after: '10m' },
    },
  });
  t('snake case registration with a field only config files know', reg, {
    body: { name: 'snake2', check: { ttl: '10m', success_before_passing: 1 } },
  });
  t('snake case read back', 'GET /v1/agent/service/snake');
  t('camel case check keys', reg, {
    body: { Name: 'camel', Check: { TTL: '10m', DeregisterCriticalServiceAfter: '10m' } },
  });
  t('no name', reg, { body: { ID: 'x' } });
  t('empty body', reg, { body: '' });
  t('empty object', reg, { body: {} });
  t('broken json', reg, { body: '{"Name":' });
  t('json array', reg, { body: '[]' });
  t('wrong type', reg, { body: { Name: 'x', Port: 'eighty' } });
  t('unknown field', reg, { body: { Name: 'unkf', Frob: 1 } });
  t('interval too long to parse', reg, {
    body: { Name: 'x', Check: { HTTP: 'http://{{STUB}}/ok', Interval: 'often' } },
  });
  t('http check without interval', reg, { body: { Name: 'x', Check: { HTTP: 'http://{{STUB}}/ok' } } });
  t('tcp check without interval', reg, { body: { Name: 'x', Check: { TCP: '{{STUB}}' } } });
  t('check of no kind', reg, { body: { Name: 'x', Check: { Interval: '10s' } } });
  t('ttl with interval', reg, {
    body: { Name: 'x', Check: { TTL: '10m', Interval: '10s', HTTP: 'http://{{STUB}}/ok' } },
  });
  t('bad check status', reg, { body: { Name: 'x', Check: { TTL: '10m', Status: 'sleepy' } } });
  t('negative timeout', reg, { body: { Name: 'x', Check: { TTL: '10m', Timeout: '-1s' } } });
  t('deregister after too short', reg, {
    body: { Name: 'dereg-short', Check: { TTL: '10m', DeregisterCriticalServiceAfter: '1s' } },
  });
  t('docker check', reg, { body: { Name: 'x', Check: { DockerContainerID: 'abc', Args: ['true'], Interval: '10s' } } });
  t('name with a dot', reg, { body: { Name: 'dot.ted' } });
  t('name with an underscore', reg, { body: { Name: 'under_score' } });
  t('invalid weights', reg, { body: { Name: 'x', Weights: { Passing: 0, Warning: -1 } } });
  t('weights too large', reg, { body: { Name: 'x', Weights: { Passing: 70000, Warning: 1 } } });
  t('meta key invalid', reg, { body: { Name: 'x', Meta: { 'b d': 'x' } } });
  t('meta too long', reg, { body: { Name: 'x', Meta: { k: 'v'.repeat(513) } } });
  t('too many meta', reg, {
    body: { Name: 'x', Meta: Object.fromEntries(Array.from({ length: 65 }, (_, i) => [`k${i}`, 'v'])) },
  });
  t('address of any', reg, { body: { Name: 'x', Address: '0.0.0.0' } });
  t('address of any v6', reg, { body: { Name: 'x', Address: '::' } });
  t('tagged address of any', reg, { body: { Name: 'x', TaggedAddresses: { lan: { Address: '0.0.0.0', Port: 1 } } } });
  t('unknown kind', reg, { body: { Name: 'x', Kind: 'sorcery' } });
  t('register by POST', 'POST /v1/agent/service/register', { body: { Name: 'x' } });
  t('service of unknown id', 'GET /v1/agent/service/nothing');
  t('service without id', 'GET /v1/agent/service/');
  t('services with filter', 'GET /v1/agent/services?filter=Port%20%3D%3D%208001');
  t('services with broken filter', 'GET /v1/agent/services?filter=Port%20%3D%3D');
  t('services with unknown selector', 'GET /v1/agent/services?filter=Bogus%20%3D%3D%201');
  t('checks with filter', 'GET /v1/agent/checks?filter=Status%20%3D%3D%20critical', {
    ignore: ['$.service:x.Output'],
    extract: (r) => Object.keys(r.json).sort(),
  });
  t('health by id', 'GET /v1/agent/health/service/id/full1', { unordered: anyOrder });
  t('health by id text', 'GET /v1/agent/health/service/id/full1?format=text', { unordered: anyOrder });
  t('health by id unknown', 'GET /v1/agent/health/service/id/nothing', { unordered: anyOrder });
  t('health by id unknown text', 'GET /v1/agent/health/service/id/nothing?format=text', { unordered: anyOrder });
  t('health by id missing', 'GET /v1/agent/health/service/id/', { unordered: anyOrder });
  t('health by name', 'GET /v1/agent/health/service/name/full', { unordered: anyOrder });
  t('health by name text', 'GET /v1/agent/health/service/name/full?format=text', { unordered: anyOrder });
  t('health by name unknown', 'GET /v1/agent/health/service/name/nothing', { unordered: anyOrder });
  t('health by name missing', 'GET /v1/agent/health/service/name/', { unordered: anyOrder });
  t('health by accept header', 'GET /v1/agent/health/service/id/full1', { headers: { Accept: 'text/plain' } });
  t('ttl pass', 'PUT /v1/agent/check/pass/other?note=all%20good');
  t('health by id passing', 'GET /v1/agent/health/service/id/full1', { unordered: anyOrder });
  t('health by name passing text', 'GET /v1/agent/health/service/name/full?format=text', { unordered: anyOrder });
  t('ttl warn', 'PUT /v1/agent/check/warn/other');
  t('health by id warning', 'GET /v1/agent/health/service/id/full1', { unordered: anyOrder });
  t('health by name warning', 'GET /v1/agent/health/service/name/full', { unordered: anyOrder });
  t('ttl fail', 'PUT /v1/agent/check/fail/other?note=bad');
  t('health by id critical', 'GET /v1/agent/health/service/id/full1', { unordered: anyOrder });
  t('ttl update', 'PUT /v1/agent/check/update/other', { body: { Status: 'passing', Output: 'up' } });
  t('ttl updated', 'GET /v1/agent/checks?filter=CheckID%20%3D%3D%20other');
  t('ttl updated in the catalog', 'GET /v1/health/checks/full', {
    until: (r) => r.json && r.json[0] && r.json[0].Output === 'up',
    ignore: ['$[].ModifyIndex'],
  });
  t('ttl update without status', 'PUT /v1/agent/check/update/other', { body: { Output: 'x' } });
  t('ttl update bad status', 'PUT /v1/agent/check/update/other', { body: { Status: 'sleepy' } });
  t('ttl update broken json', 'PUT /v1/agent/check/update/other', { body: '{' });
  t('ttl update of unknown check', 'PUT /v1/agent/check/update/nothing', { body: { Status: 'passing' } });
  t('ttl pass of unknown check', 'PUT /v1/agent/check/pass/nothing');
  t('ttl output is cut', 'PUT /v1/agent/check/update/other', { body: { Status: 'passing', Output: 'z'.repeat(5000) } });
  t('ttl output was cut', 'GET /v1/agent/checks?filter=CheckID%20%3D%3D%20other', {
    ignore: ['$.other.Output'],
    extract: (r) => [r.json.other.Output.length, r.json.other.Output.slice(0, 120), r.json.other.Output.slice(-60)],
  });
  t('ttl pass by GET', 'GET /v1/agent/check/pass/other');
  t('deregister', gone('mini'));
  t('deregistered', 'GET /v1/agent/service/mini');
  t('deregistered in the catalog', 'GET /v1/catalog/service/mini', { until: (r) => r.json && r.json.length === 0 });
  t('deregister unknown', gone('nothing'));
  t('deregister without id', gone(''));
  for (const n of ['full1', 'multi', 'snake', 'snake2', 'camel', 'dereg-short', 'dot.ted', 'under_score', 'unkf', 'x'])
    f(`clean ${n}`, gone(n), { ignore: ['$'] });
  t('services after cleaning', 'GET /v1/agent/services');
});

export const alias = scenario('alias', 'dev', (t, f) => {
  f('aliased service', reg, {
    body: { ID: 'svc2', Name: 'svc2', Port: 2, Check: { CheckID: 'svc2c', TTL: '60m', Status: 'passing' } },
  });
  t('alias of a service', chk, { body: { ID: 'al1', Name: 'alias', AliasService: 'svc2' } });
  t('alias follows the service', 'GET /v1/agent/checks?filter=CheckID%20%3D%3D%20al1', {
    until: (r) => r.json.al1.Status === 'passing',
    ignore: ['$.al1.Output'],
  });
  f('aliased service fails', 'PUT /v1/agent/check/fail/svc2c?note=down');
  t('alias fails with the service', 'GET /v1/agent/checks?filter=CheckID%20%3D%3D%20al1', {
    until: (r) => r.json.al1.Status === 'critical',
    ignore: ['$.al1.Output'],
  });
  t('alias with an interval', chk, { body: { ID: 'al4', Name: 'alias', AliasService: 'svc2', Interval: '1s' } });
  f('clean al1', 'PUT /v1/agent/check/deregister/al1');
  f('clean al4', 'PUT /v1/agent/check/deregister/al4');
  f('clean aliased service', gone('svc2'));
});

export const sidecar = scenario('sidecar', 'dev', (t, f) => {
  t('register with sidecar', reg, { body: { ID: 'w1', Name: 'w', Port: 8080, Connect: { SidecarService: {} } } });
  t('sidecar', 'GET /v1/agent/service/w1-sidecar-proxy');
  t('service with a sidecar', 'GET /v1/agent/service/w1');
  // The first probe comes at a random time, which may be before this request.
  t('sidecar checks', 'GET /v1/agent/checks', { ignore: ['$.service:w1-sidecar-proxy:1.Output'] });
  t('sidecar with options', reg, {
    body: {
      ID: 'w2',
      Name: 'w',
      Port: 8081,
      Tags: ['z'],
      Connect: {
        SidecarService: {
          Name: 'my-proxy',
          Port: 9876,
          Tags: ['p'],
          Proxy: { Upstreams: [{ DestinationName: 'db', LocalBindPort: 9191, Config: { a: 1 } }], Config: { x: 'y' } },
        },
      },
    },
  });
  t('sidecar options', 'GET /v1/agent/service/w2-sidecar-proxy');
  t('sidecar with an id', reg, { body: { Name: 'w3', Port: 1, Connect: { SidecarService: { ID: 'mine' } } } });
  t('native and sidecar', reg, { body: { Name: 'w4', Port: 1, Connect: { Native: true, SidecarService: {} } } });
  t('native', reg, { body: { Name: 'nat', Port: 1, Connect: { Native: true } } });
  t('native service', 'GET /v1/agent/service/nat');
  t('proxy', reg, {
    body: {
      Kind: 'connect-proxy',
      Name: 'pr',
      Port: 1,
      Proxy: {
        DestinationServiceName: 'w',
        DestinationServiceID: 'w1',
        LocalServicePort: 8080,
        Upstreams: [{ DestinationType: 'prepared_query', DestinationName: 'q', LocalBindPort: 1 }],
        MeshGateway: { Mode: 'local' },
        Expose: { Checks: false, Paths: [{ Path: '/h', LocalPathPort: 1, ListenerPort: 2, Protocol: 'http' }] },
      },
    },
  });
  t('proxy service', 'GET /v1/agent/service/pr');
  t('proxy without destination', reg, { body: { Kind: 'connect-proxy', Name: 'pr2', Port: 1, Proxy: {} } });
  t('proxy without port', reg, {
    body: { Kind: 'connect-proxy', Name: 'pr2', Proxy: { DestinationServiceName: 'w' } },
  });
  t('proxy without proxy', reg, { body: { Kind: 'connect-proxy', Name: 'pr2', Port: 1 } });
  t('proxy with upstream without port', reg, {
    body: {
      Kind: 'connect-proxy',
      Name: 'pr2',
      Port: 1,
      Proxy: { DestinationServiceName: 'w', Upstreams: [{ DestinationName: 'x' }] },
    },
  });
  t('proxy with native', reg, {
    body: {
      Kind: 'connect-proxy',
      Name: 'pr2',
      Port: 1,
      Proxy: { DestinationServiceName: 'w' },
      Connect: { Native: true },
    },
  });
  t('mesh gateway', reg, { body: { Kind: 'mesh-gateway', Name: 'mg', Port: 443 } });
  t('mesh gateway service', 'GET /v1/agent/service/mg');
  t('mesh gateway with upstreams', reg, {
    body: {
      Kind: 'mesh-gateway',
      Name: 'mg2',
      Port: 443,
      Proxy: { Upstreams: [{ DestinationName: 'x', LocalBindPort: 1 }] },
    },
  });
  t('ingress gateway', reg, { body: { Kind: 'ingress-gateway', Name: 'ig', Port: 8888 } });
  t('terminating gateway', reg, { body: { Kind: 'terminating-gateway', Name: 'tg', Port: 8443 } });
  t('services', 'GET /v1/agent/services');
  t('hash blocking returns on time', 'GET /v1/agent/service/w1', { capture: { HASH: 'ContentHash' } });
  t('hash matches', 'GET /v1/agent/service/w1?hash={{HASH}}&wait=700ms', { ms: [650, 3000] });
  t('hash differs', 'GET /v1/agent/service/w1?hash=feed&wait=5s', { ms: [0, 2000] });
  t('hash wakes on change', 'GET /v1/agent/service/w1?hash={{HASH}}&wait=20s', {
    ms: [300, 6000],
    meanwhile: [{ after: 500, req: reg, body: { ID: 'w1', Name: 'w', Port: 8090 } }],
  });
  t('hash bad wait', 'GET /v1/agent/service/w1?hash={{HASH}}&wait=soon');
  t('sidecar goes with its service', gone('w1'));
  t('sidecar is gone', 'GET /v1/agent/service/w1-sidecar-proxy');
  for (const n of ['w2', 'w3', 'w4', 'nat', 'pr', 'mg', 'mg2', 'ig', 'tg', 'mine'])
    f(`clean ${n}`, gone(n), { ignore: ['$'] });
  t('services after', 'GET /v1/agent/services');
});

export default [agent, alias, sidecar];
