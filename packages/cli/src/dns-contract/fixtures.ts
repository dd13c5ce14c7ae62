import type { Part } from './cases';

/** A request that creates what cases ask for. Every name begins with `@`, which stands for the prefix of a run. */
export type Fixture = readonly [
  operation: 'PUT /v1/catalog/register' | 'POST /v1/query' | 'PUT /v1/namespace' | 'PUT /v1/config',
  body: object,
];

export const NAMESPACE = '@shop';

export const node = (Node: string, Address: string, more: object = {}): Fixture => [
  'PUT /v1/catalog/register',
  { Node, Address, ...more },
];

const onFoo = (Service: object): Fixture => node('@foo', '10.10.0.1', { Service, SkipNodeUpdate: true });

export const check = (CheckID: string, ServiceID: string, Status: string): object => ({
  CheckID,
  Name: CheckID,
  ServiceID,
  Status,
});

const webapp = (number: number, Check: object): Fixture =>
  node(`@h${number}`, `10.11.0.${number}`, {
    Service: { ID: `w${number}`, Service: '@webapp', Port: 80, Weights: { Passing: 10, Warning: 2 } },
    Check,
  });

const CORE: readonly Fixture[] = [
  node('@foo', '10.10.0.1'),
  node('@foo.bar', '10.10.0.2'),
  node('@Mixed', '10.10.0.3'),
  node('@six', '2001:db8::1', { Service: { Service: '@v6only', Port: 1 } }),
  node('@six', '2001:db8::1', { Service: { Service: '@dual', Port: 1 } }),
  onFoo({ Service: '@dual', Port: 1 }),
  onFoo({ ID: 'db1', Service: '@db', Tags: ['primary', 'v1.master'], Port: 5432 }),
  onFoo({ ID: 'db2', Service: '@db', Tags: ['secondary'], Port: 5433 }),
  onFoo({ ID: 'db3', Service: '@db', Tags: ['secondary'], Port: 5433 }),
  onFoo({ Service: '@addr4', Address: '10.20.0.1', Port: 81 }),
  onFoo({ Service: '@UpperCase', Tags: ['TagCase'], Port: 83 }),
  webapp(1, check('w1', 'w1', 'passing')),
  webapp(2, check('w2', 'w2', 'warning')),
  webapp(3, check('w3', 'w3', 'critical')),
  webapp(4, check('n4', '', 'critical')),
  node('@h3', '10.11.0.3', {
    Service: { ID: 'dead', Service: '@dead', Port: 80 },
    Check: check('dead', 'dead', 'critical'),
  }),
  ...Array.from({ length: 20 }, (_, at) =>
    node(`@many-${100 + at}`, `10.30.0.${100 + at}`, { Service: { Service: '@many', Port: 7000 } }),
  ),
];

/** Each part also needs the fixtures of `core`. */
export const FIXTURES: Readonly<Record<Part, readonly Fixture[]>> = {
  core: CORE,
  aliases: [
    node('@named', 'www.example.com'),
    onFoo({ Service: '@extaddr', Address: 'www.example.com', Port: 444 }),
    onFoo({ Service: '@alias1', Address: '@addr4.service.consul', Port: 90 }),
  ],
  metadata: [node('@racked', '10.10.0.5', { NodeMeta: { rack: 'r1' } })],
  reverse: [node('@reversed', '10.10.0.77')],
  ports: [
    onFoo({
      Service: '@ports',
      Ports: [
        { Name: 'http', Port: 8080, Default: true },
        { Name: 'metrics', Port: 9102 },
      ],
    }),
  ],
  queries: [
    ['POST /v1/query', { Name: '@q-db', Service: { Service: '@db' } }],
    ['POST /v1/query', { Name: '@q-tag', Service: { Service: '@db', Tags: ['primary'] } }],
  ],
  mesh: [
    onFoo({
      Kind: 'connect-proxy',
      ID: 'dbp',
      Service: '@db-proxy',
      Port: 20000,
      Proxy: { DestinationServiceName: '@db' },
    }),
  ],
  tenants: [
    ['PUT /v1/namespace', { Name: NAMESPACE }],
    onFoo({ Service: '@cart', Namespace: NAMESPACE, Address: '10.20.0.7', Port: 80 }),
  ],
};
