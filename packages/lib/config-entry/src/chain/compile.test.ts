import { entriesOf } from '../testing/entries';
import type { DiscoveryChain } from './chain';
import { chainJson } from './chain.json';
import { compileChain, type ChainOverrides } from './compile';

type Given = { readonly Kind: string; readonly Name: string } & Readonly<Record<string, unknown>>;

const http = (Name: string, more: object = {}): Given => ({
  Kind: 'service-defaults',
  Name,
  Protocol: 'http',
  ...more,
});
const resolver = (Name: string, more: object): Given => ({ Kind: 'service-resolver', Name, ...more });
const splitter = (Name: string, ...Splits: readonly object[]): Given => ({ Kind: 'service-splitter', Name, Splits });
const router = (Name: string, ...Routes: readonly object[]): Given => ({ Kind: 'service-router', Name, Routes });

const compile = (service: string, entries: readonly Given[], overrides?: ChainOverrides): DiscoveryChain =>
  compileChain({ service, datacenter: 'dc1', trustDomain: 'td.consul', overrides }, entriesOf(...entries));

const problemOf = (service: string, ...entries: readonly Given[]): string => {
  try {
    compile(service, entries);
  } catch (error) {
    return (error as Error).message;
  }
  throw new Error('the chain compiles');
};

/** The way of requests: each node with those it leads to. */
const stepsOf = ({ nodes }: DiscoveryChain): Record<string, unknown> =>
  Object.fromEntries(
    [...nodes].map(([key, node]) => {
      if (node.type === 'router') return [key, node.routes.map(({ next }) => next)];
      if (node.type === 'splitter')
        return [key, Object.fromEntries(node.splits.map(({ next, weight }) => [next, weight]))];
      return [key, node.failover];
    }),
  );

test('a service without entries is resolved directly', () => {
  const chain = compile('web', []);
  expect(chain).toMatchObject({ isDefault: true, protocol: 'tcp', start: 'resolver:web.default.default.dc1' });
  expect(chainJson(chain, undefined)).toMatchObject({
    Targets: { 'web.default.default.dc1': { ConnectTimeout: '5s', SNI: 'web.default.dc1.internal.td.consul' } },
  });
});

test('requests pass the router, then the splitter, then the resolver', () => {
  const chain = compile('web', [
    http('web'),
    http('admin'),
    router('web', { Match: { HTTP: { PathPrefix: '/admin' } }, Destination: { Service: 'admin' } }),
    splitter('web', { Weight: 90, ServiceSubset: 'v1' }, { Weight: 10, ServiceSubset: 'v2' }),
    resolver('web', { Subsets: { v1: {}, v2: {} }, Failover: { v2: { Datacenters: ['dc2'] } } }),
  ]);
  expect(stepsOf(chain)).toEqual({
    'router:web.default.default': ['resolver:admin.default.default.dc1', 'splitter:web.default.default'],
    'splitter:web.default.default': {
      'resolver:v1.web.default.default.dc1': 90,
      'resolver:v2.web.default.default.dc1': 10,
    },
    'resolver:admin.default.default.dc1': [],
    'resolver:v1.web.default.default.dc1': [],
    'resolver:v2.web.default.default.dc1': ['v2.web.default.default.dc2'],
  });
});

test('a splitter that leads to another one is replaced by the products of their weights', () => {
  const chain = compile('web', [
    http('web'),
    http('api'),
    http('old'),
    splitter('web', { Weight: 50, Service: 'api' }, { Weight: 50 }),
    splitter('api', { Weight: 20, Service: 'old' }, { Weight: 80 }),
  ]);
  expect(stepsOf(chain)['splitter:web.default.default']).toEqual({
    'resolver:old.default.default.dc1': 10,
    'resolver:api.default.default.dc1': 40,
    'resolver:web.default.default.dc1': 50,
  });
});

test('a redirect takes the settings of the other service', () => {
  const chain = compile('old', [
    resolver('old', { Redirect: { Service: 'new', Datacenter: 'dc2' } }),
    resolver('new', { ConnectTimeout: '7s', DefaultSubset: 'v2', Subsets: { v2: { OnlyPassing: true } } }),
  ]);
  expect(chain.start).toBe('resolver:v2.new.default.default.dc2');
  expect(chain.isDefault).toBe(false);
  expect([...chain.targets.values()]).toEqual([
    expect.objectContaining({ connectTimeoutNs: 7e9, filter: { Filter: '', OnlyPassing: true } }),
  ]);
});

test('overrides change the chain and its hash', () => {
  const entries = [http('web'), splitter('web', { Weight: 100, Service: 'web' })];
  const changed = compile('web', entries, { protocol: 'tcp', connectTimeoutNs: 1e9, meshGatewayMode: 'local' });
  expect(changed.customizationHash).toMatch(/^[0-9a-f]{8}$/);
  const others = { protocol: 'grpc', connectTimeoutNs: 22e9, meshGatewayMode: 'local' };
  // The value that the tests of Consul's client expect.
  expect(compile('web', [], others).customizationHash).toBe('98809527');
  expect(stepsOf(changed)).toEqual({ 'resolver:web.default.default.dc1': [] });
  expect(compile('web', entries, { protocol: 'http' }).customizationHash).toBe('');
});

test('chains that grow without end are refused', () => {
  const layers = Array.from({ length: 12 }, (_, layer) => ['a', 'b'].map((side) => `${side}${layer}`)).flat();
  const entries = layers.flatMap((name) => {
    const next = Number(name.slice(1)) + 1;
    const splits =
      next < 12 ? ['a', 'b'].map((side) => ({ Weight: 50, Service: `${side}${next}` })) : [{ Weight: 100 }];
    return [http(name), splitter(name, ...splits)];
  });
  expect(problemOf('a0', ...entries)).toMatch(/leads to more than 1000 splits/);
  const line = Array.from({ length: 1_001 }, (_, at) => [
    http(`s${at}`),
    splitter(`s${at}`, { Weight: 100, Service: `s${at + 1}` }),
  ]).flat();
  expect(problemOf('s0', http('s1001'), ...line)).toMatch(/has more than 1000 nodes/);
});

test.each<[string, string, readonly Given[], string]>([
  [
    'services with different protocols',
    'web',
    [http('web'), resolver('web', { Redirect: { Service: 'db' } })],
    'discovery chain "web" uses inconsistent protocols; service "db" has "tcp" which is not "http"',
  ],
  [
    'splits of a service that does not speak HTTP',
    'db',
    [splitter('db', { Weight: 100 })],
    'discovery chain "db" uses a protocol "tcp" that does not permit advanced routing or splitting behavior',
  ],
  [
    'a subset that does not exist',
    'web',
    [http('web'), splitter('web', { Weight: 100, ServiceSubset: 'v3' })],
    'service "web" does not have a subset named "v3"',
  ],
  [
    'redirects in a circle',
    'a',
    [resolver('a', { Redirect: { Service: 'b' } }), resolver('b', { Redirect: { Service: 'a' } })],
    'detected circular resolver redirect: [a.default.default.dc1 -> b.default.default.dc1 -> a.default.default.dc1]',
  ],
  [
    'splitters in a circle',
    'a',
    [http('a'), http('b'), splitter('a', { Weight: 100, Service: 'b' }), splitter('b', { Weight: 100, Service: 'a' })],
    'detected circular reference: [splitter:a.default.default -> splitter:b.default.default -> splitter:a.default.default]',
  ],
  [
    'subsets of an external service',
    'mail',
    [
      { Kind: 'service-defaults', Name: 'mail', ExternalSNI: 'mail.example' } as Given,
      resolver('mail', { Subsets: { v1: {} } }),
    ],
    'service "mail" has an external SNI set; cannot define subsets for external services',
  ],
])('refused: %s', (_, service, entries, problem) => {
  expect(problemOf(service, ...entries)).toBe(problem);
});

test('the answer tells whether near instances come first, and how targets for failover are ordered', () => {
  const policy = { Mode: 'order-by-locality', Regions: ['eu'] };
  const proxies = { Kind: 'proxy-defaults', Name: 'global', FailoverPolicy: policy };
  const own = resolver('web', {
    PrioritizeByLocality: { Mode: 'failover' },
    Failover: { '*': { Datacenters: ['dc2'] } },
  });
  expect(chainJson(compile('web', [proxies, own]), undefined)).toMatchObject({
    Nodes: { 'resolver:web.default.default.dc1': { Resolver: { Failover: { Policy: policy } } } },
    Targets: { 'web.default.default.dc1': { PrioritizeByLocality: { Mode: 'failover' } } },
  });
});

describe('a named port', () => {
  const entries = [
    http('api'),
    http('old'),
    resolver('api', { Failover: { '*': { Datacenters: ['dc2'] } } }),
    resolver('old', { Redirect: { Service: 'api' } }),
  ];

  it('follows the entries of its service, at the same port', () => {
    expect(compile('api:admin', entries).protocol).toBe('http');
    expect(stepsOf(compile('old:admin', entries))).toEqual({
      'resolver:api:admin.default.default.dc1': ['api:admin.default.default.dc2'],
    });
  });

  it('can have entries of its own', () => {
    const own = [{ Kind: 'service-defaults', Name: 'api:admin', Protocol: 'tcp' }, resolver('api:admin', {})];
    expect(compile('api:admin', [...entries, ...own])).toMatchObject({ protocol: 'tcp' });
    expect(stepsOf(compile('api:admin', [...entries, ...own]))).toEqual({
      'resolver:api:admin.default.default.dc1': [],
    });
  });
});
