import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually, freshResolver, HttpClient, PermanentError } from '@tribune/testkit';
import { SERVICES, ServiceProcesses } from '../src/service-processes';
import { call, plainClient } from '../src/plain-grpc';

/** The services run as in containers: separate processes that attach to raft-core. */
describe('the five services as five processes', () => {
  const web = createServer((_, response) => response.end('hello'));
  let processes: ServiceProcesses;
  let http: HttpClient;
  let port: number;

  beforeAll(async () => {
    await new Promise<void>((resolve) => web.listen(0, '127.0.0.1', resolve));
    port = (web.address() as AddressInfo).port;
    processes = await ServiceProcesses.create();
    for (const service of SERVICES) processes.start(service);
    for (const service of SERVICES) await processes.ready(service);
    http = new HttpClient(processes.port(8500));
    await http.serves();
    const Check = { HTTP: `http://127.0.0.1:${port}/`, Interval: '1s' };
    await http.put('/v1/agent/service/register', { Name: 'web', Port: port, Check });
    await isHealthy();
  });

  afterAll(async () => {
    web.close();
    web.closeAllConnections();
    http.close();
    await processes.dispose();
  });

  const isHealthy = () => http.until<object[]>('/v1/health/service/web?passing', ({ length }) => length === 1);
  const dnsPorts = async (): Promise<number[]> =>
    (await freshResolver(`127.0.0.1:${processes.port(8600)}`, 30_000).resolveSrv('web.service.consul')).map(
      (record) => record.port,
    );

  it('register a service, check it, and find it by HTTP, DNS and gRPC', async () => {
    expect(await http.json('/v1/health/service/web?passing')).toHaveLength(1);
    expect(await eventually('an answer by DNS', dnsPorts)).toEqual([port]);
    const catalog = plainClient('tribune/catalog/v1/catalog.proto', 'tribune.catalog.v1.Catalog', processes.port(8502));
    const answer = await call<{ instances: { service: { port: number }; status: string }[] }>(catalog, 'instances', {
      service: 'web',
    });
    expect(answer.instances).toMatchObject([{ status: 'passing', service: { port } }]);
    catalog.close();
  });

  it('keep all keys of maps unchanged', async () => {
    // Written and compared as text: an object literal would interpret some of these keys.
    const keys = ['10', '9', '__proto__', 'constructor', 'hasOwnProperty', 'toString', 'valueOf'];
    const values = `{${keys.map((key) => `"${key}":"v-${key}"`).join(',')}}`;
    const addresses = `{${keys.map((key) => `"${key}":{"Address":"10.0.0.1","Port":1}`).join(',')}}`;
    const proxy = `{"DestinationServiceName":"x","Config":{"deep":[${values}]}}`;
    const fields = `"Kind":"connect-proxy","Port":1,"Meta":${values},"TaggedAddresses":${addresses},"Proxy":${proxy}`;
    await http.put('/v1/agent/service/register', `{"Name":"by-agent",${fields}}`);
    const node = `"Node":"odd","Address":"10.0.0.9","NodeMeta":${values}`;
    await http.put('/v1/catalog/register', `{${node},"Service":{"Service":"by-catalog",${fields}}}`);
    for (const name of ['by-agent', 'by-catalog']) {
      const text = await eventually(`${name} in the catalog`, async () => {
        const answer = await http.read(`/v1/catalog/service/${name}`);
        return answer.text.length > 10 ? answer.text.replace(/\s/g, '') : undefined;
      });
      expect(text).toContain(`"ServiceMeta":${values}`);
      // The servers add a virtual address.
      const given = text.replace(/"consul-virtual":\{[^}]*\},/, '');
      expect(given).toContain(`"ServiceTaggedAddresses":${addresses}`);
      for (const key of keys) expect(/"deep":\[(.*?)\]/.exec(text)![1]).toContain(`"${key}":"v-${key}"`);
    }
    const catalog = plainClient('tribune/catalog/v1/catalog.proto', 'tribune.catalog.v1.Catalog', processes.port(8502));
    type Instance = { node: { meta: object }; service: { meta: object; proxyJson: string } };
    const answer = await call<{ instances: Instance[] }>(catalog, 'instances', { service: 'by-catalog' });
    const [{ node: found, service }] = answer.instances as [Instance];
    for (const map of [found.meta, service.meta]) expect(Object.keys(map).sort()).toEqual(keys);
    expect(service.proxyJson).toContain('"__proto__":"v-__proto__"');
    catalog.close();
  });

  it('lose no data when dns-gateway and then catalog-api are killed during writes', async () => {
    const acknowledged = new Set<string>();
    let writing = true;
    const writer = (async (): Promise<void> => {
      for (let i = 0; writing; i++) {
        const answer = await http.send('PUT', `/v1/kv/during/${i}`, String(i)).catch(() => undefined);
        if (answer?.status === 200 && answer.text.trim() === 'true') acknowledged.add(`during/${i}`);
        await sleep(10);
      }
    })();

    await eventually('some writes', async () => acknowledged.size > 50);
    await processes.kill('dns-gateway');
    const beforeDnsReturned = acknowledged.size;
    processes.start('dns-gateway');
    await processes.ready('dns-gateway');
    expect(await eventually('DNS answers again', dnsPorts)).toEqual([port]);
    await eventually('more writes', async () => acknowledged.size > beforeDnsReturned);

    await processes.kill('catalog-api');
    expect(await dnsPorts()).toEqual([port]);
    const beforeHttpReturned = acknowledged.size;
    processes.start('catalog-api');
    await processes.ready('catalog-api');
    await eventually('writes go on', async () => acknowledged.size > beforeHttpReturned + 50);
    writing = false;
    await writer;

    const keys = new Set(await http.json<string[]>('/v1/kv/during/?keys'));
    expect([...acknowledged].filter((key) => !keys.has(key))).toEqual([]);
  });

  it('detect a failed service and its recovery', async () => {
    await new Promise<void>((resolve) => {
      web.close(() => resolve());
      web.closeAllConnections();
    });
    await eventually(
      'no answer by DNS',
      async () => (await dnsPorts().catch((error: { code: string }) => error.code)) === 'ENOTFOUND',
    );
    await new Promise<void>((resolve) => web.listen(port, '127.0.0.1', resolve));
    await eventually('an answer again', async () => (await dnsPorts().catch(() => [])).length === 1);
  });

  it('reload a second DNS gateway, too, and go on while the first is away', async () => {
    const second = processes.startSecondGateway();
    await second.prints(/agent running/i);
    await http.put('/v1/agent/reload');
    await second.prints(/configuration reloaded/);
    await processes.kill('dns-gateway');
    await http.put('/v1/agent/reload');
    await second.stop('SIGKILL');
    processes.start('dns-gateway');
    await processes.ready('dns-gateway');
  });

  it('name the setting that enables the web UI', async () => {
    expect(await http.send('GET', '/ui/')).toMatchObject({ status: 404, text: expect.stringContaining('ui_config') });
  });

  it('say which one is away', async () => {
    await processes.kill('gossip');
    // A request that comes at once can still find the old connection, and is told that it was dropped.
    await eventually('the reason', async () => {
      const { status, text } = await http.send('GET', '/v1/agent/members');
      if (status !== 500) throw new PermanentError(`expected the status 500, got ${status}`);
      return /gossip/.test(text);
    });
    processes.start('gossip');
    await processes.ready('gossip');
    await eventually('the members', () => http.json('/v1/agent/members'));
  });

  it('have all data after all five were killed and restarted', async () => {
    await http.put('/v1/kv/kept', 'yes');
    for (const service of SERVICES) await processes.kill(service);
    for (const service of SERVICES) processes.start(service);
    for (const service of SERVICES) await processes.ready(service);
    await http.serves();
    expect((await http.read('/v1/kv/kept?raw')).text).toBe('yes');
    await isHealthy();
  });
});
