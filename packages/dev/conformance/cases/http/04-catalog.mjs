import { scenario } from '../../lib/scenario.mjs';

const reg = 'PUT /v1/catalog/register';
const dereg = 'PUT /v1/catalog/deregister';

export const catalog = scenario('catalog', 'dev', (t, f) => {
  t('datacenters', 'GET /v1/catalog/datacenters');
  t('nodes at start', 'GET /v1/catalog/nodes', { ignore: ['$[].TaggedAddresses', '$[].Meta'] });
  t('services at start', 'GET /v1/catalog/services');
  t('consul service', 'GET /v1/catalog/service/consul', {
    ignore: ['$[].ServiceMeta.version', '$[].NodeMeta', '$[].ModifyIndex'],
  });
  t('own node', 'GET /v1/catalog/node/{{NODE}}', { ignore: ['$.Services.consul.Meta.version', '$.**.ModifyIndex'] });
  t('register a node', reg, {
    body: {
      Node: 'n1',
      Address: '10.1.0.1',
      NodeMeta: { rack: 'a', os: 'linux' },
      TaggedAddresses: { lan: '10.1.0.1', wan: '1.1.1.1' },
    },
  });
  t('registered node', 'GET /v1/catalog/node/n1');
  t('registered node as list', 'GET /v1/catalog/node-services/n1');
  t('register a service', reg, {
    body: {
      Node: 'n1',
      Address: '10.1.0.1',
      SkipNodeUpdate: true,
      Service: {
        ID: 'web1',
        Service: 'web',
        Tags: ['v1', 'primary'],
        Port: 8080,
        Address: '10.1.0.100',
        Meta: { ver: '1' },
        Weights: { Passing: 10, Warning: 1 },
        EnableTagOverride: true,
        TaggedAddresses: { lan: { Address: '10.1.0.100', Port: 8080 }, wan: { Address: '2.2.2.2', Port: 80 } },
      },
    },
  });
  t('service nodes', 'GET /v1/catalog/service/web');
  t('register with one check', reg, {
    body: {
      Node: 'n1',
      Address: '10.1.0.1',
      Check: {
        CheckID: 'service:web1',
        Name: 'web alive',
        Status: 'passing',
        ServiceID: 'web1',
        Notes: 'note',
        Output: 'fine',
      },
    },
  });
  t('skip node update was not asked, meta is replaced', 'GET /v1/catalog/node/n1');
  t('register with checks', reg, {
    body: {
      Node: 'n1',
      Address: '10.1.0.1',
      Checks: [
        { CheckID: 'disk', Name: 'disk', Status: 'warning' },
        { CheckID: 'mem', Name: 'mem', Status: 'critical' },
      ],
    },
  });
  t('node checks', 'GET /v1/health/node/n1');
  t('register check and checks together', reg, {
    body: {
      Node: 'n1',
      Address: '10.1.0.1',
      Check: { CheckID: 'cpu', Name: 'cpu', Status: 'passing' },
      Checks: [{ CheckID: 'net', Name: 'net', Status: 'passing' }],
    },
  });
  t('check gets its id from the name', reg, {
    body: { Node: 'n1', Address: '10.1.0.1', Check: { Name: 'by name', Status: 'passing' } },
  });
  t('check without a status', reg, {
    body: { Node: 'n1', Address: '10.1.0.1', Check: { CheckID: 'nostatus', Name: 'nostatus' } },
  });
  t('check with a bad status', reg, {
    body: { Node: 'n1', Address: '10.1.0.1', Check: { CheckID: 'badstatus', Name: 'badstatus', Status: 'sleepy' } },
  });
  t('check of an unknown service', reg, {
    body: {
      Node: 'n1',
      Address: '10.1.0.1',
      Check: { CheckID: 'x', Name: 'x', Status: 'passing', ServiceID: 'ghost' },
    },
  });
  t('check for another node', reg, {
    body: { Node: 'n1', Address: '10.1.0.1', Check: { Node: 'n2', CheckID: 'x', Name: 'x', Status: 'passing' } },
  });
  t('check definition with duration strings', reg, {
    body: {
      Node: 'n1',
      Address: '10.1.0.1',
      Check: {
        CheckID: 'def',
        Name: 'def',
        Status: 'passing',
        Definition: {
          HTTP: 'http://x/',
          Interval: '10s',
          Timeout: '5s',
          DeregisterCriticalServiceAfter: '90s',
          Header: { A: ['b'] },
          Method: 'GET',
          TLSSkipVerify: true,
        },
      },
    },
  });
  t('check definition with numbers', reg, {
    body: {
      Node: 'n1',
      Address: '10.1.0.1',
      Check: { CheckID: 'def2', Name: 'def2', Status: 'passing', Definition: { TCP: 'x:1', Interval: 10000000000 } },
    },
  });
  t('node checks after all', 'GET /v1/health/node/n1');
  t('service without id', reg, { body: { Node: 'n1', Address: '10.1.0.1', Service: { Service: 'noid', Port: 1 } } });
  t('service without id or tags reads back', 'GET /v1/catalog/service/noid');
  t('service with an id only', reg, { body: { Node: 'n1', Address: '10.1.0.1', Service: { ID: 'onlyid' } } });
  t('empty service', reg, { body: { Node: 'n1', Address: '10.1.0.1', Service: {} } });
  t('service fields in snake case', reg, {
    body: {
      Node: 'n1',
      Address: '10.1.0.1',
      Service: {
        Service: 'snake',
        enable_tag_override: true,
        tagged_addresses: { lan: { address: '9.9.9.9', port: 9 } },
      },
    },
  });
  t('snake case reads back', 'GET /v1/catalog/service/snake');
  t('lower case fields', reg, {
    body: { node: 'n2', address: '10.1.0.2', service: { service: 'lower', port: 3, tags: ['x'] } },
  });
  t('lower case reads back', 'GET /v1/catalog/service/lower');
  t('no node', reg, { body: { Address: '10.1.0.1' } });
  t('no address', reg, { body: { Node: 'n9' } });
  t('no address but skip node update', reg, {
    body: { Node: 'n1', SkipNodeUpdate: true, Service: { Service: 'late' } },
  });
  t('empty body', reg, { body: '' });
  t('empty object', reg, { body: {} });
  t('broken json', reg, { body: '{"Node": "x"' });
  t('json array', reg, { body: '[]' });
  t('json of wrong type', reg, { body: { Node: 5, Address: '10.1.0.1' } });
  t('unknown field', reg, { body: { Node: 'n1', Address: '10.1.0.1', Frob: true } });
  t('trailing garbage', reg, { body: '{"Node":"n1","Address":"10.1.0.1"} xyz' });
  t('bad node id', reg, { body: { ID: 'zz', Node: 'n3', Address: '10.1.0.3' } });
  t('node id', reg, { body: { ID: '40e4a748-2192-161a-0510-9bf59fe950b5', Node: 'n3', Address: '10.1.0.3' } });
  t('same id under another name', reg, {
    body: { ID: '40e4a748-2192-161a-0510-9bf59fe950b5', Node: 'n3new', Address: '10.1.0.3' },
  });
  t('renamed node', 'GET /v1/catalog/nodes?filter=Address%20%3D%3D%20%2210.1.0.3%22');
  t('another id under a taken name', reg, {
    body: { ID: '50e4a748-2192-161a-0510-9bf59fe950b5', Node: 'n3new', Address: '10.1.0.3' },
  });
  t('address that is a host name', reg, {
    body: { Node: 'n4', Address: 'db.example.com', Service: { Service: 'ext' } },
  });
  t('tag list with duplicates', reg, {
    body: { Node: 'n2', Address: '10.1.0.2', Service: { ID: 'dup', Service: 'dup', Tags: ['a', 'a', 'b'] } },
  });
  t('duplicate tags read back', 'GET /v1/catalog/service/dup');
  t('meta with a bad key', reg, {
    body: { Node: 'n2', Address: '10.1.0.2', Service: { Service: 'badmeta', Meta: { 'a b': 'c' } } },
  });
  t('node meta with a reserved key', reg, { body: { Node: 'n2', Address: '10.1.0.2', NodeMeta: { 'consul-x': 'c' } } });
  t('port out of range', reg, {
    body: { Node: 'n2', Address: '10.1.0.2', Service: { Service: 'bigport', Port: 70000 } },
  });
  t('negative weight', reg, {
    body: { Node: 'n2', Address: '10.1.0.2', Service: { Service: 'negw', Weights: { Passing: -1, Warning: 1 } } },
  });
  t('register in unknown dc', reg, { body: { Datacenter: 'nowhere', Node: 'n2', Address: '10.1.0.2' } });
  t('register in own dc', reg, { body: { Datacenter: 'dc1', Node: 'n2', Address: '10.1.0.2' } });
  t('connect proxy', reg, {
    body: {
      Node: 'n2',
      Address: '10.1.0.2',
      Service: {
        Kind: 'connect-proxy',
        ID: 'web-proxy',
        Service: 'web-proxy',
        Port: 20000,
        Proxy: {
          DestinationServiceName: 'web',
          DestinationServiceID: 'web1',
          LocalServiceAddress: '127.0.0.1',
          LocalServicePort: 8080,
          Config: { a: 1, b: { c: 'd' } },
          Upstreams: [{ DestinationName: 'db', LocalBindPort: 9191 }],
        },
      },
    },
  });
  t('connect proxy without destination', reg, {
    body: {
      Node: 'n2',
      Address: '10.1.0.2',
      Service: { Kind: 'connect-proxy', Service: 'p2', Port: 20001, Proxy: {} },
    },
  });
  t('connect proxy without port', reg, {
    body: {
      Node: 'n2',
      Address: '10.1.0.2',
      Service: { Kind: 'connect-proxy', Service: 'p3', Proxy: { DestinationServiceName: 'web' } },
    },
  });
  t('connect native', reg, {
    body: { Node: 'n2', Address: '10.1.0.2', Service: { Service: 'native', Port: 7, Connect: { Native: true } } },
  });
  t('unknown kind', reg, {
    body: { Node: 'n2', Address: '10.1.0.2', Service: { Kind: 'sorcery', Service: 'sorc', Port: 7 } },
  });
  t('connect nodes by destination', 'GET /v1/catalog/connect/web');
  t('connect nodes of native', 'GET /v1/catalog/connect/native');
  t('connect nodes of unknown', 'GET /v1/catalog/connect/nothing');
  t('connect without a name', 'GET /v1/catalog/connect/');
  t('proxy service nodes', 'GET /v1/catalog/service/web-proxy');
  t('second web instance', reg, {
    body: {
      Node: 'n2',
      Address: '10.1.0.2',
      NodeMeta: { rack: 'b' },
      Service: { ID: 'web2', Service: 'web', Tags: ['v2', 'primary'], Port: 8081 },
    },
  });
  t('web by tag', 'GET /v1/catalog/service/web?tag=v2');
  t('web by shared tag', 'GET /v1/catalog/service/web?tag=primary');
  t('web by two tags', 'GET /v1/catalog/service/web?tag=v1&tag=primary');
  t('web by tags of different instances', 'GET /v1/catalog/service/web?tag=v1&tag=v2');
  t('web by unknown tag', 'GET /v1/catalog/service/web?tag=v9');
  t('web by tag in other case', 'GET /v1/catalog/service/web?tag=V2');
  t('web by empty tag', 'GET /v1/catalog/service/web?tag=');
  t('web by node meta', 'GET /v1/catalog/service/web?node-meta=rack:b');
  t('web in other case', 'GET /v1/catalog/service/WEB');
  t('web with filter', 'GET /v1/catalog/service/web?filter=ServicePort%20%3D%3D%208081');
  t('unknown service', 'GET /v1/catalog/service/nothing');
  t('service without a name', 'GET /v1/catalog/service/');
  t('unknown node', 'GET /v1/catalog/node/nobody');
  t('node without a name', 'GET /v1/catalog/node/');
  t('unknown node as list', 'GET /v1/catalog/node-services/nobody');
  t('node as list without a name', 'GET /v1/catalog/node-services/');
  t('node in other case', 'GET /v1/catalog/node/N1');
  t('services', 'GET /v1/catalog/services', { unordered: ['$.*'] });
  t('services by node meta', 'GET /v1/catalog/services?node-meta=rack:b', { unordered: ['$.*'] });
  t('services by unmatched node meta', 'GET /v1/catalog/services?node-meta=rack:zzz');
  t('nodes', 'GET /v1/catalog/nodes?filter=Node%20matches%20%22%5En%22');
  t('nodes by meta', 'GET /v1/catalog/nodes?node-meta=rack:b');
  t('nodes by two metas', 'GET /v1/catalog/nodes?node-meta=rack:b&node-meta=os:linux');
  t('nodes by meta without value', 'GET /v1/catalog/nodes?node-meta=rack');
  t('nodes near an unknown node', 'GET /v1/catalog/nodes?near=nobody&filter=Node%20matches%20%22%5En%22');
  t('node services with filter', 'GET /v1/catalog/node/n2?filter=Service%20%3D%3D%20web');
  t('node services list with filter', 'GET /v1/catalog/node-services/n2?filter=Port%20%3E%201');
  t('gateway services of unknown', 'GET /v1/catalog/gateway-services/nothing');
  t('gateway services without a name', 'GET /v1/catalog/gateway-services/');
  t('update in place keeps the create index', reg, {
    body: {
      Node: 'n2',
      Address: '10.1.0.2',
      NodeMeta: { rack: 'b' },
      Service: { ID: 'web2', Service: 'web', Tags: ['v3'], Port: 8082 },
    },
  });
  t('updated in place', 'GET /v1/catalog/service/web?tag=v3');
  t('identical registration does not touch the indexes', reg, {
    body: {
      Node: 'n2',
      Address: '10.1.0.2',
      NodeMeta: { rack: 'b' },
      Service: { ID: 'web2', Service: 'web', Tags: ['v3'], Port: 8082 },
    },
  });
  t('deregister a check', dereg, { body: { Node: 'n1', CheckID: 'disk' } });
  t('deregister an unknown check', dereg, { body: { Node: 'n1', CheckID: 'nothing' } });
  t('deregister a service', dereg, { body: { Node: 'n1', ServiceID: 'web1' } });
  t('service checks go with the service', 'GET /v1/health/node/n1');
  t('deregister an unknown service', dereg, { body: { Node: 'n1', ServiceID: 'nothing' } });
  t('deregister without a node', dereg, { body: { ServiceID: 'x' } });
  t('deregister broken json', dereg, { body: '{' });
  t('deregister empty body', dereg, { body: '' });
  t('deregister an unknown node', dereg, { body: { Node: 'nobody' } });
  t('deregister unknown field', dereg, { body: { Node: 'n1', Frob: 1 } });
  t('deregister node n1', dereg, { body: { Node: 'n1' } });
  t('node is gone', 'GET /v1/catalog/node/n1');
  t('checks of a gone node', 'GET /v1/health/node/n1');
  for (const n of ['n2', 'n3', 'n3new', 'n4']) f(`clean ${n}`, dereg, { body: { Node: n } });
  t('services after cleaning', 'GET /v1/catalog/services');
});

export const health = scenario('health', 'dev', (t, f) => {
  const node = (n, addr, svc, checks, meta) => ({
    Node: n,
    Address: addr,
    NodeMeta: meta,
    Service: svc,
    Checks: checks,
  });
  f('h1', reg, {
    body: node(
      'h1',
      '10.2.0.1',
      { ID: 'api1', Service: 'api', Tags: ['blue', 'x'], Port: 1001 },
      [
        { CheckID: 'api1', Name: 'api1', ServiceID: 'api1', Status: 'passing' },
        { CheckID: 'node1', Name: 'node1', Status: 'passing' },
      ],
      { zone: 'a' },
    ),
  });
  f('h2', reg, {
    body: node(
      'h2',
      '10.2.0.2',
      { ID: 'api2', Service: 'api', Tags: ['green', 'x'], Port: 1002 },
      [{ CheckID: 'api2', Name: 'api2', ServiceID: 'api2', Status: 'warning', Output: 'slow' }],
      { zone: 'b' },
    ),
  });
  f('h3', reg, {
    body: node(
      'h3',
      '10.2.0.3',
      { ID: 'api3', Service: 'api', Port: 1003, Weights: { Passing: 5, Warning: 2 } },
      [{ CheckID: 'api3', Name: 'api3', ServiceID: 'api3', Status: 'critical' }],
      { zone: 'a' },
    ),
  });
  f('h4', reg, {
    body: node('h4', '10.2.0.4', { ID: 'api4', Service: 'api', Port: 1004 }, [
      { CheckID: 'node4', Name: 'node4', Status: 'critical' },
    ]),
  });
  f('h5', reg, { body: node('h5', '10.2.0.5', { ID: 'api5', Service: 'api', Port: 1005 }, []) });
  f('proxy', reg, {
    body: node(
      'h5',
      '10.2.0.5',
      { Kind: 'connect-proxy', ID: 'apip', Service: 'api-proxy', Port: 2005, Proxy: { DestinationServiceName: 'api' } },
      [],
    ),
  });
  t('service', 'GET /v1/health/service/api');
  t('service passing', 'GET /v1/health/service/api?passing');
  t('service passing=1', 'GET /v1/health/service/api?passing=1');
  t('service passing=true', 'GET /v1/health/service/api?passing=true');
  t('service passing=false', 'GET /v1/health/service/api?passing=false');
  t('service passing=0', 'GET /v1/health/service/api?passing=0');
  t('service passing is nonsense', 'GET /v1/health/service/api?passing=maybe');
  t('service by tag', 'GET /v1/health/service/api?tag=blue');
  t('service by two tags', 'GET /v1/health/service/api?tag=green&tag=x');
  t('service by unknown tag', 'GET /v1/health/service/api?tag=zzz');
  t('service by node meta', 'GET /v1/health/service/api?node-meta=zone:a');
  t('service by filter on checks', 'GET /v1/health/service/api?filter=Checks.Status%20%3D%3D%20critical');
  t('service by filter on node', 'GET /v1/health/service/api?filter=Node.Meta.zone%20%3D%3D%20b');
  t(
    'service by filter on service',
    'GET /v1/health/service/api?filter=%22x%22%20in%20Service.Tags%20and%20Service.Port%20!%3D%201001',
  );
  t('service by broken filter', 'GET /v1/health/service/api?filter=Node%20%3D%3D');
  t('service by filter with unknown selector', 'GET /v1/health/service/api?filter=Nope%20%3D%3D%20x');
  t('unknown service', 'GET /v1/health/service/nothing');
  t('service without a name', 'GET /v1/health/service/');
  t('connect', 'GET /v1/health/connect/api');
  t('connect passing', 'GET /v1/health/connect/api?passing');
  t('connect unknown', 'GET /v1/health/connect/nothing');
  t('connect without a name', 'GET /v1/health/connect/');
  t('ingress unknown', 'GET /v1/health/ingress/nothing');
  t('ingress without a name', 'GET /v1/health/ingress/');
  t('checks', 'GET /v1/health/checks/api');
  t('checks by node meta', 'GET /v1/health/checks/api?node-meta=zone:a');
  t('checks with filter', 'GET /v1/health/checks/api?filter=Status%20%3D%3D%20warning');
  t('checks of unknown', 'GET /v1/health/checks/nothing');
  t('checks without a name', 'GET /v1/health/checks/');
  t('node', 'GET /v1/health/node/h1');
  t('node with filter', 'GET /v1/health/node/h1?filter=ServiceName%20is%20empty');
  t('node in other case', 'GET /v1/health/node/H1');
  t('unknown node', 'GET /v1/health/node/nobody');
  t('node without a name', 'GET /v1/health/node/');
  t('own node', 'GET /v1/health/node/{{NODE}}');
  t('state any', 'GET /v1/health/state/any', { unordered: ['$'] });
  t('state passing', 'GET /v1/health/state/passing', { unordered: ['$'] });
  t('state warning', 'GET /v1/health/state/warning', { unordered: ['$'] });
  t('state critical', 'GET /v1/health/state/critical', { unordered: ['$'] });
  t('state unknown', 'GET /v1/health/state/unknown');
  t('state nonsense', 'GET /v1/health/state/nonsense');
  t('state empty', 'GET /v1/health/state/');
  t('state by node meta', 'GET /v1/health/state/any?node-meta=zone:b');
  t('state with filter', 'GET /v1/health/state/any?filter=Node%20%3D%3D%20h3', { unordered: ['$'] });
  t('status change', reg, {
    body: {
      Node: 'h2',
      Address: '10.2.0.2',
      NodeMeta: { zone: 'b' },
      Check: { CheckID: 'api2', Name: 'api2', ServiceID: 'api2', Status: 'passing', Output: 'ok now' },
    },
  });
  t('status changed', 'GET /v1/health/service/api?passing&tag=green');
  for (const n of ['h1', 'h2', 'h3', 'h4', 'h5']) f(`clean ${n}`, dereg, { body: { Node: n } });
});

const F = (e) => encodeURIComponent(e);

export const filter = scenario('filter', 'dev', (t, f) => {
  f('f1', reg, {
    body: {
      Node: 'f1',
      Address: '10.3.0.1',
      NodeMeta: { a: '1', 'with-dash': 'y' },
      TaggedAddresses: { lan: '10.3.0.1' },
      Service: { ID: 's1', Service: 'svc', Tags: ['t1', 't2'], Port: 10, Meta: { m: 'v', empty: '' } },
    },
  });
  f('f2', reg, {
    body: { Node: 'f2', Address: '10.3.0.2', Service: { ID: 's2', Service: 'svc', Tags: [], Port: 20 } },
  });
  f('f3', reg, {
    body: {
      Node: 'f3',
      Address: '10.3.0.3',
      Service: { ID: 's3', Service: 'svc', Port: 30, Meta: { m: 'w' }, EnableTagOverride: true },
    },
  });
  const on = [
    ['equal', 'ServiceID == s1'],
    ['equal quoted', 'ServiceID == "s1"'],
    ['equal backquoted', 'ServiceID == `s1`'],
    ['not equal', 'ServiceID != s1'],
    ['number', 'ServicePort == 20'],
    ['number quoted', 'ServicePort == "20"'],
    ['number nonsense', 'ServicePort == abc'],
    ['bool', 'ServiceEnableTagOverride == true'],
    ['bool negative', 'ServiceEnableTagOverride != true'],
    ['bool nonsense', 'ServiceEnableTagOverride == maybe'],
    ['in', '"t1" in ServiceTags'],
    ['in bare', 't1 in ServiceTags'],
    ['not in', '"t1" not in ServiceTags'],
    ['contains', 'ServiceTags contains "t2"'],
    ['not contains', 'ServiceTags not contains t2'],
    ['is empty', 'ServiceTags is empty'],
    ['is not empty', 'ServiceTags is not empty'],
    ['meta value', 'ServiceMeta.m == v'],
    ['meta missing key', 'ServiceMeta.zzz == v'],
    ['meta not equal on missing key', 'ServiceMeta.zzz != v'],
    ['meta key in', 'm in ServiceMeta'],
    ['meta key not in', 'm not in ServiceMeta'],
    ['meta is empty', 'ServiceMeta is empty'],
    ['meta with bracket', 'NodeMeta["with-dash"] == y'],
    ['meta with quoted key', 'NodeMeta.`with-dash` == y'],
    ['meta empty value', 'ServiceMeta.empty is empty'],
    ['meta map has key', '"empty" in ServiceMeta'],
    ['and', 'ServicePort == 10 and Node == f1'],
    ['or', 'ServicePort == 10 or Node == f3'],
    ['not', 'not ServicePort == 10'],
    ['precedence', 'ServicePort == 10 or ServicePort == 20 and Node == f9'],
    ['parentheses', '(ServicePort == 10 or ServicePort == 20) and not (Node == f1)'],
    ['not before parentheses', 'not (ServicePort == 10 or ServicePort == 20)'],
    ['matches', 'Node matches "^f[12]$"'],
    ['not matches', 'Node not matches "2"'],
    ['bad regexp', 'Node matches "["'],
    ['extra spaces', '  Node   ==   f1  '],
    ['upper case operators', 'Node == f1 AND ServicePort == 10'],
    ['unknown selector', 'Bogus == 1'],
    ['lower case selector', 'node == f1'],
    ['missing value', 'Node =='],
    ['missing operator', 'Node f1'],
    ['empty parentheses', '()'],
    ['unbalanced', '(Node == f1'],
    ['unsupported on collection', 'ServiceTags == x'],
    ['unsupported on map', 'ServiceMeta == x'],
    ['string is empty', 'ServiceAddress is empty'],
    ['in on a string', '"f" in Node'],
    ['single quotes', "Node == 'f1'"],
    ['tagged address', 'TaggedAddresses.lan == "10.3.0.1"'],
    ['weights', 'ServiceWeights.Passing == 1'],
    ['kind', 'ServiceKind == ""'],
    ['datacenter', 'Datacenter == dc1'],
    ['index is not a selector', 'CreateIndex == 5'],
  ];
  for (const [n, e] of on) t(`service ${n}`, `GET /v1/catalog/service/svc?filter=${F(e)}`);
  t('nodes', `GET /v1/catalog/nodes?filter=${F('Meta.a == 1')}`);
  t('nodes tagged', `GET /v1/catalog/nodes?filter=${F('lan in TaggedAddresses and Node == f1')}`);
  t('node services', `GET /v1/catalog/node/f1?filter=${F('Meta.m == v')}`);
  t('node services none', `GET /v1/catalog/node/f1?filter=${F('Meta.m == zzz')}`);
  t('health checks in', `GET /v1/health/service/svc?filter=${F('Checks is empty and Service.Port == 30')}`);
  t(
    'health nested selector',
    `GET /v1/health/service/svc?filter=${F('Node.Node == f1 and Service.Weights.Warning == 1')}`,
  );
  t('health any check', `GET /v1/health/state/any?filter=${F('CheckID == serfHealth')}`);
  t('empty filter', 'GET /v1/catalog/service/svc?filter=');
  t('repeated filter', `GET /v1/catalog/service/svc?filter=${F('Node == f1')}&filter=${F('Node == f2')}`);
  for (const n of ['f1', 'f2', 'f3']) f(`clean ${n}`, dereg, { body: { Node: n } });
});

export default [catalog, health, filter];
