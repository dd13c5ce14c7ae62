import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, ProcessCluster, UNSECURED, UNVARIED } from '@tribune/testkit';
import { describeClient, installed, run, RunningClient } from '../../src/client-program';

const VERSION = 'v0.316.0';

interface Line {
  readonly service: string;
  readonly targets: readonly Readonly<Record<string, string>>[] | null;
}

/** Debian builds Prometheus without Consul. `programs/discover.go` prints what its discovery finds. */
async function compile(folder: string): Promise<void> {
  copyFileSync(join(__dirname, 'programs/discover.go'), join(folder, 'discover.go'));
  await run('go', ['mod', 'init', 'discover'], { cwd: folder });
  await run('go', ['get', `github.com/prometheus/prometheus@${VERSION}`], { cwd: folder });
  await run('go', ['mod', 'tidy'], { cwd: folder });
  await run('go', ['build', '-o', 'discover', '.'], { cwd: folder });
}

describeClient(`Prometheus' Consul discovery ${VERSION}`, ['go'], () => {
  let cluster: ProcessCluster;
  const clients: RunningClient[] = [];

  beforeAll(async () => {
    cluster = await ProcessCluster.start({ ...UNSECURED, ...UNVARIED, clientAgents: 0 });
  });
  afterAll(async () => {
    await Promise.all(clients.map((client) => client.stop()));
    await cluster.dispose();
  });

  async function discover(options: Record<string, unknown>): Promise<RunningClient> {
    const program = join(await installed(`prometheus-${VERSION}`, compile), 'discover');
    const server = `127.0.0.1:${cluster.servers[1]!.ports.http}`;
    const client = new RunningClient(program, [JSON.stringify({ server, refresh_interval: '1s', ...options })]);
    clients.push(client);
    return client;
  }

  /** The last targets of a service, each as its address and health. */
  function targets({ output }: RunningClient, service: string): string[] {
    const lines = output.split('\n').slice(0, -1);
    const last = lines.map((line) => JSON.parse(line) as Line).findLast((line) => line.service === service);
    return (last?.targets ?? []).map((labels) => `${labels.__address__} ${labels.__meta_consul_health}`);
  }

  const shows = (client: RunningClient, service: string, wanted: readonly string[]): Promise<unknown> =>
    eventually(`${service} ${wanted}`, async () => String(targets(client, service)) === String(wanted));

  test('follows services and their health, and honours filters', async () => {
    const { http } = cluster.servers[0]!;
    const check = { TTL: '10m', Status: 'passing' };
    for (const [Name, Port, env] of [
      ['web', 80, 'live'],
      ['db', 81, 'test'],
    ])
      await http.put('/v1/agent/service/register', { Name, Port, Address: '10.0.0.7', Meta: { env }, Check: check });
    const all = await discover({});
    const live = await discover({ filter: 'ServiceMeta.env == "live"' });
    await shows(all, 'db', ['10.0.0.7:81 passing']);
    await shows(live, 'web', ['10.0.0.7:80 passing']);
    expect(targets(live, 'db')).toEqual([]);

    await http.put('/v1/agent/check/fail/service:web');
    await shows(all, 'web', ['10.0.0.7:80 critical']);
    await http.put('/v1/agent/service/deregister/web');
    await shows(all, 'web', []);
  });
});
