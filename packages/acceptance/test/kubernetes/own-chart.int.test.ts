import { eventually, HttpClient } from '@tribune/testkit';
import { Kubernetes } from '../../src/kubernetes/kubernetes';
import { Network } from '../../src/kubernetes/network';
import { OWN_CHART, serverCertificate } from '../../src/kubernetes/own-chart';

const SERVERS = ['tribune-server-0', 'tribune-server-1', 'tribune-server-2'];

let network: Network;
let kubernetes: Kubernetes;
beforeEach(async () => {
  network = new Network();
  kubernetes = await Kubernetes.start(network);
});
afterEach(() => kubernetes.stop().finally(() => network.close()));

const addresses = (): readonly string[] => SERVERS.map((name) => kubernetes.pod(name).place.advertise);
const http = (): HttpClient => new HttpClient(8500, undefined, addresses()[0]!);

test('three servers keep their data when all of them come back with new addresses', async () => {
  await kubernetes.helm('install', 'tribune', { chart: OWN_CHART, values: [] });
  await http().serves();
  await http().put('/v1/kv/color', 'blue');
  const before = addresses();
  await Promise.all(SERVERS.map((name) => kubernetes.api.delete(`/api/v1/namespaces/tribune/pods/${name}`)));
  const isBack = async (): Promise<boolean> => {
    const peers = await http().json<string[]>('/v1/status/peers');
    return peers.length === 3 && !before.some((address) => peers.includes(`${address}:8300`));
  };
  await eventually('the new servers', isBack, kubernetes.waiting);
  expect((await http().send('GET', '/v1/kv/color?raw')).text).toBe('blue');
});

describe('with client agents, TLS and ACLs, in a namespace that enforces the restricted Pod Security level', () => {
  const TOKEN = '00000000-0000-4000-8000-000000000001';
  const ACL = ['enabled=true', 'default_policy=deny', `tokens.initial_management=${TOKEN}`, `tokens.agent=${TOKEN}`];
  const VALUES = [
    ...['server.replicas=1', 'client.enabled=true', 'tls.enabled=true'],
    ...['server', 'client'].flatMap((role) => ACL.map((value) => `${role}.config.acl.${value}`)),
  ];
  const SEEN = ['/session/list', '/kv/lock', '/health/checks/web', '/health/node/node1'];

  /** Waits for the pod of this role that is ready, and has another address than `former`. */
  async function addressOf(role: 'server' | 'client', former?: string): Promise<string> {
    let address: string | undefined;
    await eventually(
      `the ${role}`,
      async () => {
        address = (await kubernetes.readyPod('tribune', `app.kubernetes.io/component=${role}`))?.place.advertise;
        return address !== undefined && address !== former;
      },
      kubernetes.waiting,
    );
    return address!;
  }

  async function ask(host: string, path: string, body?: object): Promise<string> {
    const init = body && { method: 'PUT', body: JSON.stringify(body) };
    const response = await fetch(`http://${host}:8500/v1${path}`, { ...init, headers: { 'X-Consul-Token': TOKEN } });
    return response.ok ? response.text() : Promise.reject(new Error(await response.text()));
  }

  const upgrade = (...values: string[]): Promise<void> =>
    kubernetes.helm('upgrade', 'tribune', { chart: OWN_CHART, values: [...VALUES, ...values] });

  test('an upgrade keeps locks, instances and checks, and the deletion of a pod makes its agent leave', async () => {
    const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
    await kubernetes.api.create('/api/v1/namespaces', { metadata: { name: 'tribune', labels } });
    await kubernetes.addSecret('tribune', 'tribune-tls', await serverCertificate());
    await kubernetes.helm('install', 'tribune', { chart: OWN_CHART, values: [...VALUES, 'client.ephemeral=true'] });
    const first = await addressOf('client');
    const roles = (): Promise<unknown> =>
      kubernetes.api.get('/apis/rbac.authorization.k8s.io/v1/namespaces/tribune/roles');
    await upgrade();
    expect(await roles()).toMatchObject({ items: [] });
    await upgrade('client.ephemeral=false');
    let [server, client] = [await addressOf('server'), await addressOf('client', first)];
    const Check = { TTL: '1h', Status: 'passing' };
    await ask(client, '/agent/service/register', { Name: 'web', Address: '10.1.0.1', Check });
    await eventually(
      'the instance',
      async () => (await ask(server, '/health/service/web?passing')).includes('serfHealth'),
      kubernetes.waiting,
    );
    for (const [host, key] of [
      [client, 'lock'],
      [server, 'lock/server'],
    ] as const) {
      const { ID } = JSON.parse(await ask(host, '/session/create', {})) as { ID: string };
      await ask(host, `/kv/${key}?acquire=${ID}`, {});
    }
    const seen = (): Promise<string[]> => Promise.all(SEEN.map((path) => ask(server, path)));
    const before = await seen();

    await upgrade('client.config.log_level=debug');
    client = await addressOf('client', client);
    await eventually(
      'the new address',
      async () => (await ask(server, '/catalog/node/node1')).includes(`"${client}"`),
      kubernetes.waiting,
    );
    expect(await ask(client, '/agent/services')).toContain('10.1.0.1');
    expect(await seen()).toEqual(before);
    expect(await kubernetes.api.get('/api/v1/namespaces/tribune/secrets/tribune-client-handover')).not.toHaveProperty(
      'data',
    );
    await upgrade('client.config.log_level=debug', 'server.config.log_level=debug');
    server = await addressOf('server', server);
    await eventually(
      'the return of the client',
      async () => (await ask(client, '/kv/lock')) !== '',
      kubernetes.waiting,
    );
    expect(await seen()).toEqual(before);

    const { pod } = (await kubernetes.readyPod('tribune', 'app.kubernetes.io/component=client'))!;
    await kubernetes.api.delete(`/api/v1/namespaces/tribune/pods/${pod.metadata.name}`, 30);
    await eventually(
      'the leave',
      async () => !(await ask(server, '/session/list')).includes('node1'),
      kubernetes.waiting,
    );
    expect((await ask(await addressOf('client', client), '/agent/services')).trim()).toBe('{}');
  });
});
