import { checkIn, instanceIn } from '@tribune/model';
import { Metrics, seededRandom, silentLogger, systemClock } from '@tribune/platform';
import { inPartition, qualify, tenant } from '@tribune/tenancy';
import { encode } from 'dns-packet';
import { createDnsGateway, type DnsGateway } from './gateway';
import { dnsGatewayDefaults, dnsSettingsDefaults } from './options';
import { readReply } from './testing/dns-client';
import { MemoryCatalog } from './testing/memory-catalog';
import { registration } from './testing/registrations';

let gateway: DnsGateway;
afterEach(() => gateway.stop());

async function start({ hasTenants = true, preferNamespace = false, ...options } = {}) {
  const catalog = new MemoryCatalog();
  const tenants = [tenant(), tenant('', 'a'), tenant('', 'ingress'), tenant('eu'), tenant('eu', 'a')];
  for (const [at, of] of tenants.entries()) {
    const nodeAddress = of.partition === 'eu' ? '10.0.1.2' : '10.0.1.1';
    const { node, service, checks } = registration('web', { address: `10.0.0.${at}`, nodeAddress, tags: ['v1'] });
    const stored = { ...node, node: inPartition(of.partition, node.node) };
    await catalog.register({
      node: stored,
      service: instanceIn(of, service),
      checks: checks.map((one) => checkIn(of, one)),
    });
    await catalog.register({
      node: stored,
      service: instanceIn(of, { ...service, id: 'db', service: 'db', address: '' }),
    });
  }
  catalog.virtualAddresses.set(qualify(tenant('', 'a'), 'web'), '240.0.0.1');
  const settings = { ...dnsSettingsDefaults, preferNamespace, serviceTtl: { web: 5 } };
  const ports = { clock: systemClock, random: seededRandom(1), logger: silentLogger, metrics: new Metrics() };
  const tenancy = { hasTenants, follow: () => () => undefined };
  gateway = createDnsGateway(
    { ...dnsGatewayDefaults, addresses: [], settings, ...options },
    { catalog, tenancy, ...ports },
  );
  await gateway.start();
  return catalog;
}

async function ask(name: string, type = 'A', named?: object) {
  const query = encode({ type: 'query', id: 1, questions: [{ name, type }] });
  const { rcode, answer } = readReply(
    Buffer.from(await gateway.answer(query, 'tcp', '', { address: '', tenant: named })),
  );
  return answer.map((record) => record.split(' ').at(-1).replace(/\.$/, '')).join() || rcode;
}

describe.each(['full', 'on-demand'])('with a catalog that is %s', (catalogScope) => {
  test.each([
    ['web.service', '10.0.0.0'],
    ['web.service.dc1', '10.0.0.0'],
    ['web.service.default.ns', '10.0.0.0'],
    ['web.service.a.ns', '10.0.0.1'],
    ['v1.web.service.A.ns.dc1.dc', '10.0.0.1'],
    ['web.service.dc1.dc.default.ap.a.ns', '10.0.0.1'],
    ['web.service.a.dc1', '10.0.0.1'],
    ['web.service.ingress.ns', '10.0.0.2'],
    ['web.virtual.a.ns', '240.0.0.1'],
    ['n1.node.eu.ap', '10.0.1.2'],
    ['n1.node.default.ns', '10.0.1.1'],
    ['n1.node.a.ns', 'NXDOMAIN'],
    ['web.service.a', 'NXDOMAIN'],
    ['web.service.missing.ns', 'NXDOMAIN'],
    ['web.service.*.ns', 'NXDOMAIN'],
    ['\x1fdefault\x1fa\x1fweb.service', 'NXDOMAIN'],
    ['a.ns', 'NOERROR'],
  ])('%j is %s', async (name, expected) => {
    await start({ catalogScope });
    expect(await ask(`${name}.consul`)).toBe(expected);
  });
});

test('names with tenants do not exist while tenants are off, and metadata is ignored', async () => {
  await start({ hasTenants: false });
  for (const name of ['web.service.a.ns', 'web.service.a.dc1', 'a.ns'])
    expect(await ask(`${name}.consul`)).toBe('NXDOMAIN');
  expect(await ask('web.service.consul', 'A', { namespace: 'a' })).toBe('10.0.0.0');
});

test('prefer_namespace reads one label as a namespace, except after a node', async () => {
  await start({ preferNamespace: true });
  expect([await ask('web.service.a.consul'), await ask('n1.node.dc1.consul')]).toEqual(['10.0.0.1', '10.0.1.1']);
  expect(await ask('0.0.0.10.in-addr.arpa', 'PTR')).toBe('web.service.default.dc1.consul');
});

test('metadata gives the defaults, and cached answers are not shared between tenants', async () => {
  await start();
  const named = [undefined, { namespace: 'a' }, { partition: 'eu', namespace: 'a' }, undefined];
  const answers = [];
  for (const one of named) answers.push(await ask('web.service.consul', 'A', one));
  expect(answers).toEqual(['10.0.0.0', '10.0.0.1', '10.0.0.4', '10.0.0.0']);
  await expect(ask('web.service.consul', 'A', { namespace: '*' })).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
});

test('the targets of SRV and PTR records resolve on an agent in a partition', async () => {
  await start({ partition: 'eu' });
  const [node, service] = [await ask('db.service.consul', 'SRV'), await ask('4.0.0.10.in-addr.arpa', 'PTR')];
  expect([node, service]).toEqual(['n1.node.eu.ap.dc1.dc.consul', 'web.service.a.dc1.consul']);
  expect([await ask(node), await ask(service)]).toEqual(['10.0.1.2', '10.0.0.4']);
});

test('the catalog decides what another partition or a sameness group has for this one', async () => {
  const instances = jest.spyOn(await start(), 'instances');
  await ask('web.service.a.ns.eu.ap.consul');
  await ask('v1.web.service.all.sg.consul');
  expect(instances.mock.calls).toMatchObject([
    [{ service: qualify(tenant('eu', 'a'), 'web'), exportedTo: 'default' }],
    [{ service: 'web', samenessGroup: 'all', tags: ['v1'] }],
  ]);
});
