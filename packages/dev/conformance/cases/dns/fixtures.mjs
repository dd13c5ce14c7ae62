// What is registered over HTTP before the queries, per profile. Each entry is [method path, body].
import { contractFixtures } from './contract.mjs';

const node = (Node, Address, more = {}) => ['PUT /v1/catalog/register', { Node, Address, ...more }];
const svc = (Node, Address, Service, more = {}) => node(Node, Address, { Service, ...more });
const chk = (CheckID, ServiceID, Status) => ({ CheckID, Name: CheckID, ServiceID, Status });
const query = (body) => ['POST /v1/query', body];

const common = [
  ...contractFixtures,
  node('foo', '10.10.0.1', {
    NodeMeta: { key: 'value', 'rfc1035-00': 'plain text', equal: 'a=b', tick: 'x`y' },
    TaggedAddresses: { lan: '10.10.0.1', wan: '20.20.0.1' },
  }),
  node('under_score', '10.10.0.4'),
  node('intoconsul', 'foo.node.consul'),
  // services on nodes with ip addresses
  svc('foo', '10.10.0.1', { Service: 'addr6', Address: '2607:20:4005:808::200e', Port: 82 }, { SkipNodeUpdate: true }),
  svc(
    'foo',
    '10.10.0.1',
    {
      Service: 'tagged',
      Port: 84,
      Address: '10.20.0.4',
      TaggedAddresses: {
        lan_ipv4: { Address: '10.20.0.4', Port: 84 },
        lan_ipv6: { Address: '2001:db8:20::4', Port: 84 },
        wan: { Address: '30.0.0.4', Port: 8400 },
      },
    },
    { SkipNodeUpdate: true },
  ),
  svc('foo', '10.10.0.1', { Service: 'portless' }, { SkipNodeUpdate: true }),
  // names
  svc('extnode', 'www.example.com', { Service: 'ext', Port: 443 }),
  svc('foo', '10.10.0.1', { Service: 'alias2', Address: 'alias1.service.consul', Port: 91 }, { SkipNodeUpdate: true }),
  svc('loopnode', 'loop.service.consul', { Service: 'loop', Address: 'loop.service.consul', Port: 92 }),
  svc(
    'foo',
    '10.10.0.1',
    { Service: 'selfname', Address: 'selfname.service.consul', Port: 93 },
    { SkipNodeUpdate: true },
  ),
  svc('extnode', 'www.example.com', { Service: 'mixedname', Port: 94 }),
  svc('foo', '10.10.0.1', { Service: 'mixedname', Port: 95 }, { SkipNodeUpdate: true }),
  svc('extnode2', 'www2.example.com', { Service: 'twonames', Port: 96 }),
  svc('extnode2', 'www2.example.com', { ID: 'twonames2', Service: 'twonames', Port: 97 }),
  // health
  svc('h2', '10.11.0.2', { ID: 'warn', Service: 'warned', Port: 80 }, { Check: chk('warn', 'warn', 'warning') }),
  // connect
  svc('foo', '10.10.0.1', { Service: 'native', Port: 85, Connect: { Native: true } }, { SkipNodeUpdate: true }),
  svc(
    'foo',
    '10.10.0.1',
    { Kind: 'ingress-gateway', Service: 'igw', Port: 443, Address: '10.20.0.9' },
    { SkipNodeUpdate: true },
  ),
  [
    'PUT /v1/config',
    { Kind: 'ingress-gateway', Name: 'igw', Listeners: [{ Port: 8888, Protocol: 'tcp', Services: [{ Name: 'db' }] }] },
  ],
  // prepared queries
  ...[1, 2].map((host) => [
    'PUT /v1/catalog/register',
    { Node: `near${host}`, Address: `10.77.0.${host}`, Service: { Service: 'nearby', Port: 80 } },
  ]),
  query({ Name: 'q-near', Service: { Service: 'nearby', Near: '_ip' } }),
  query({ Name: 'q.with.dots', Service: { Service: 'addr4' } }),
  query({ Name: 'q-ttl', Service: { Service: 'addr4' }, DNS: { TTL: '7s' } }),
  query({ Name: 'q-passing', Service: { Service: 'webapp', OnlyPassing: true } }),
  query({ Name: 'q-none', Service: { Service: 'nothing' } }),
  query({ Name: 'q-many', Service: { Service: 'many' } }),
  query({ Name: 'tpl-', Template: { Type: 'name_prefix_match' }, Service: { Service: '${name.suffix}' } }),
];

// The token with which the fixtures of a profile are registered.
export const tokens = {};

export const fixtures = {
  dns: common,
  'dns-tuned': [
    ...common,
    svc('foo', '10.10.0.1', { Service: 'webexact', Port: 86 }, { SkipNodeUpdate: true }),
    svc('foo', '10.10.0.1', { Service: 'webother', Port: 87 }, { SkipNodeUpdate: true }),
    svc(
      'foo',
      '10.10.0.1',
      { Service: 'intotuned', Address: 'addr4.service.example.test', Port: 88 },
      { SkipNodeUpdate: true },
    ),
  ],
  'dns-recursor': [
    ...common,
    node('up-node', 'a.upstream.test'),
    node('up-chain', 'chain.upstream.test'),
    svc('foo', '10.10.0.1', { Service: 'up-svc', Address: 'a.upstream.test', Port: 70 }, { SkipNodeUpdate: true }),
    svc(
      'foo',
      '10.10.0.1',
      { Service: 'up-chain', Address: 'chain.upstream.test', Port: 71 },
      { SkipNodeUpdate: true },
    ),
    svc('foo', '10.10.0.1', { Service: 'up-many', Address: 'many.upstream.test', Port: 72 }, { SkipNodeUpdate: true }),
    svc('foo', '10.10.0.1', { Service: 'up-nx', Address: 'nx.upstream.test', Port: 73 }, { SkipNodeUpdate: true }),
  ],
};

// Answers of the upstream server (profile dns-recursor).
export function upstream(name, type, isTcp) {
  const n = name.toLowerCase();
  const a = (nm, data, ttl = 60) => ({ type: 'A', name: nm, ttl, data });
  switch (n) {
    case 'a.upstream.test':
      return type === 'AAAA' ? { answers: [] } : { answers: [a(name, '192.0.2.1')] };
    case 'chain.upstream.test':
      return {
        answers: [{ type: 'CNAME', name, ttl: 30, data: 'a.upstream.test' }, a('a.upstream.test', '192.0.2.1')],
      };
    case 'many.upstream.test':
      return { answers: Array.from({ length: 8 }, (_, i) => a(name, `192.0.2.${10 + i}`)) };
    case 'nx.upstream.test':
      return {
        rcode: 3,
        authorities: [
          {
            type: 'SOA',
            name: 'upstream.test',
            ttl: 5,
            data: {
              mname: 'ns.upstream.test',
              rname: 'root.upstream.test',
              serial: 1,
              refresh: 2,
              retry: 3,
              expire: 4,
              minimum: 5,
            },
          },
        ],
      };
    case 'refused.upstream.test':
      return { rcode: 5 };
    case 'servfail.upstream.test':
      return { rcode: 2 };
    case 'silent.upstream.test':
      return null;
    case 'big.upstream.test':
      return isTcp
        ? { answers: Array.from({ length: 60 }, (_, i) => a(name, `198.51.100.${i}`)) }
        : { answers: [a(name, '198.51.100.0')], truncated: true };
    case 'aaaa.upstream.test':
      return { answers: [{ type: 'AAAA', name, ttl: 60, data: '2001:db8::99' }] };
    case '9.9.9.10.in-addr.arpa':
      return { answers: [{ type: 'PTR', name, ttl: 60, data: 'ptr.upstream.test' }] };
    case 'txt.upstream.test':
      return { answers: [{ type: 'TXT', name, ttl: 60, data: ['hello', 'world'] }] };
    default:
      return { rcode: 3 };
  }
}
