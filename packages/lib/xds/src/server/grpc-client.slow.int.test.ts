import { spawn, type ChildProcess } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { NO_ACCESS_CONTROL } from '@tribune/acl';
import { TestMesh } from '@tribune/mesh/testing';
import { silentLogger } from '@tribune/platform';
import { GrpcServer } from '@tribune/protocol';
import { eventually } from '@tribune/testkit';
import { serveDiscovery } from './testing/test-discovery';

const CALLS = 400;

/** Stock gRPC clients, without a proxy, call instances of `greeter`. */
describe('gRPC clients with the target xds:///greeter', () => {
  const mesh = new TestMesh();
  const instances: GrpcServer[] = [];
  let discovery: GrpcServer;
  let caller: ChildProcess;
  let answers: AsyncIterator<string>;

  beforeAll(async () => {
    discovery = await serveDiscovery(mesh, NO_ACCESS_CONTROL);
    const configuration = {
      xds_servers: [{ server_uri: `127.0.0.1:${discovery.port}`, channel_creds: [{ type: 'insecure' }] }],
      node: { id: 'a client', locality: { region: 'north', zone: 'a' } },
    };
    caller = spawn(process.execPath, [join(__dirname, '../../test/caller.cjs'), 'xds:///greeter'], {
      env: { ...process.env, GRPC_XDS_BOOTSTRAP_CONFIG: JSON.stringify(configuration) },
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    answers = createInterface({ input: caller.stdout! })[Symbol.asyncIterator]();
  });
  afterAll(async () => {
    caller.kill();
    for (const server of [discovery, ...instances]) await server.stop();
  });

  const start = async (): Promise<number> => {
    const server = new GrpcServer({ address: '127.0.0.1:0', security: 'plain' }, silentLogger);
    await server.start();
    instances.push(server);
    return server.port;
  };
  const instance = (port: number, more: object = {}, status = 'passing'): void =>
    void mesh.register({ service: 'greeter', id: `g-${port}`, address: '127.0.0.1', port, ...more }, [{ status }]);

  /** By port: how many of so many calls it answers. */
  const counts = async (calls: number): Promise<Readonly<Record<number, number>>> => {
    caller.stdin!.write(`${calls}\n`);
    return JSON.parse((await answers.next()).value as string) as Record<number, number>;
  };
  const used = async (): Promise<string[]> => Object.keys(await counts(12));

  it('balance over instances that come and go, as the configuration says', async () => {
    const [first, second, third] = [await start(), await start(), await start()];
    instance(first);
    instance(second);
    await eventually('both', async () => (await used()).length === 2);
    instance(third);
    await eventually('all three', async () => (await used()).length === 3);
    instance(first, {}, 'critical');
    await eventually('the healthy ones', async () => (await used()).join() === [second, third].sort().join());
    mesh.store.deregister('n1', { serviceId: `g-${second}` });
    await eventually('the last one', async () => (await used()).join() === String(third));

    // They follow weights, splits and localities.
    const [light, heavy] = [await start(), await start()];
    for (const { port } of instances) mesh.store.deregister('n1', { serviceId: `g-${port}` });
    instance(light, { weights: { passing: 1, warning: 1 }, meta: { version: '1' } });
    instance(heavy, { weights: { passing: 9, warning: 1 }, meta: { version: '2' } });
    await eventually('both', async () => (await used()).length === 2);
    const weighted = await counts(CALLS);
    expect(weighted[light]!).toBeLessThan(weighted[heavy]! / 4);

    mesh.entry({ Kind: 'service-defaults', Name: 'greeter', Protocol: 'grpc' });
    mesh.entry({ Kind: 'service-resolver', Name: 'greeter', Subsets: { one: { Filter: '1' }, two: { Filter: '2' } } });
    const split = (Weight: number, ServiceSubset: string): object => ({ Weight, ServiceSubset });
    mesh.entry({ Kind: 'service-splitter', Name: 'greeter', Splits: [split(90, 'one'), split(10, 'two')] });
    await eventually('the split', async () => (await counts(20))[light]! > 12);
    expect((await counts(CALLS))[light]!).toBeGreaterThan(CALLS * 0.8);

    mesh.entry({ Kind: 'service-splitter', Name: 'greeter', Splits: [split(100, 'one')] });
    instance(light, { meta: { version: '1' }, locality: { region: 'south', zone: 'a' } });
    instance(heavy, { meta: { version: '1' }, locality: { region: 'north', zone: 'a' } });
    await eventually('the near one', async () => (await used()).join() === String(heavy));
  });
});
