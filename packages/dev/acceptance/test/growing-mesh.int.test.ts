import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ClientDuplexStream } from '@grpc/grpc-js';
import { AgentProcess, eventually } from '@tribune/testkit';
import { plainClient } from '../src/plain-grpc';

interface Answer {
  readonly nonce: string;
  readonly typeUrl: string;
  /** Absent when there are none. */
  readonly resources?: readonly { readonly name: string; readonly version: string }[];
}

const CLUSTERS = 'type.googleapis.com/envoy.config.cluster.v3.Cluster';

/** Asks for the clusters of a sidecar as Envoy does: after a lost connection it tells which ones it has. */
class Proxy {
  readonly versions: Record<string, string> = {};
  /** How many clusters were sent. */
  sent = 0;
  connections = 0;
  private stream: ClientDuplexStream<object, Answer> | undefined;
  private isClosed = false;

  constructor(private readonly client: ReturnType<typeof plainClient>) {
    this.connect();
  }

  close(): void {
    this.isClosed = true;
    this.stream?.cancel();
  }

  private connect(): void {
    this.connections++;
    const stream = (this.stream = this.client.deltaAggregatedResources!() as ClientDuplexStream<object, Answer>);
    stream.on('data', ({ nonce, typeUrl, resources = [] }: Answer) => {
      this.sent += resources.length;
      for (const { name, version } of resources) this.versions[name] = version;
      stream.write({ typeUrl, responseNonce: nonce });
    });
    stream.on('error', () => this.isClosed || setTimeout(() => this.connect(), 50));
    const node = { id: 'web-sidecar-proxy', cluster: 'web' };
    stream.write({ node, typeUrl: CLUSTERS, initialResourceVersions: this.versions });
  }
}

describe('a growing mesh moves to a process of its own', () => {
  let agent: AgentProcess;
  let client: ReturnType<typeof plainClient>;
  let proxies: Proxy[];
  beforeEach(async () => {
    agent = await (await AgentProcess.create('growing-mesh', {})).start('-dev').ready();
    const service = 'envoy.service.discovery.v3.AggregatedDiscoveryService';
    client = plainClient('envoy/service/discovery/v3/ads.proto', service, agent.ports.grpc);
    proxies = [];
  });
  afterEach(async () => {
    for (const proxy of proxies) proxy.close();
    client.close();
    await agent.dispose();
  });

  const connect = (count: number): void => void proxies.push(...Array.from({ length: count }, () => new Proxy(client)));
  const haveAll = async (): Promise<boolean> => proxies.every(({ versions }) => 'local_app' in versions);
  const register = (port: number, upstreams = 0): Promise<unknown> => {
    const Upstreams = Array.from({ length: upstreams }, (_, i) => ({
      DestinationName: `s${i}`,
      LocalBindPort: 9_000 + i,
    }));
    const Connect = { SidecarService: { Proxy: { Upstreams } } };
    return agent.http.put('/v1/agent/service/register', { Name: 'web', Port: port, Connect });
  };

  const reloadRecursors = (): Promise<unknown> => {
    const file = join(agent.folder, 'agent.json');
    writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), recursors: ['127.0.0.1:5353'] }));
    return agent.http.put('/v1/agent/reload');
  };

  test('with many proxies, which keep their configuration', async () => {
    await register(80);
    connect(8);
    await eventually('the first clusters', haveAll);
    expect(agent.process.output).not.toContain('xds started');
    connect(1);
    await agent.process.prints(/xds started/);
    await eventually('all others have moved', async () => proxies.slice(0, 8).every((one) => one.connections > 1));
    await eventually('the clusters of the last one', haveAll);
    // They had them already.
    expect(proxies.map(({ sent }) => sent)).toEqual(proxies.map(() => 1));
    await register(81);
    await eventually('a change', async () => proxies.every(({ sent }) => sent === 2));

    const before = proxies.map(({ connections }) => connections);
    await reloadRecursors();
    await agent.process.prints(/its settings have changed/);
    await eventually('all have reconnected', async () => proxies.every((one, at) => one.connections > before[at]));
    await register(82);
    await eventually('a change after the reload', async () => proxies.every(({ sent }) => sent === 3));
  });

  test('when a reload changes the recursors, which transparent proxies get', async () => {
    await register(80);
    connect(1);
    await eventually('the first clusters', haveAll);
    await agent.http.put('/v1/agent/reload');
    expect(proxies[0].connections).toBe(1);
    await reloadRecursors();
    await agent.process.prints(/xds started/);
    await eventually('the proxy has moved', async () => proxies[0].connections > 1);
    await register(81);
    await eventually('a change after the reload', async () => proxies[0].sent === 2);
  });

  test('with many registered proxies, before the first one connects', async () => {
    const registerProxy = (i) =>
      agent.http.put('/v1/catalog/register', {
        Node: `node-${i}`,
        Address: '127.0.0.1',
        Service: {
          Service: 'api-proxy',
          Kind: 'connect-proxy',
          Port: 21_000,
          Proxy: { DestinationServiceName: 'api' },
        },
      });
    for (let i = 0; i < 400; i++) await registerProxy(i);
    expect(agent.process.output).not.toContain('xds started');
    await register(80);
    await agent.process.prints(/xds started/);
    connect(1);
    await eventually('the clusters', haveAll);
    expect(proxies[0].connections).toBe(1);
  });

  test('with many upstreams', async () => {
    await register(80, 100);
    connect(1);
    const count = (): number => Object.keys(proxies[0]!.versions).length;
    await eventually('the first clusters', async () => count() === 101);
    expect(agent.process.output).not.toContain('xds started');
    await register(80, 101);
    await eventually('the new cluster', async () => count() === 102);
    await agent.process.prints(/xds started/);
  });
});
