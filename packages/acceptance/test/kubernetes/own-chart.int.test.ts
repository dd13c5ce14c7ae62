import { HttpClient } from '../../src/http';
import { Kubernetes } from '../../src/kubernetes/kubernetes';
import { Network } from '../../src/kubernetes/network';
import { OWN_CHART } from '../../src/kubernetes/own-chart';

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
  await kubernetes.until('the new servers', isBack);
  expect((await http().send('GET', '/v1/kv/color?raw')).text).toBe('blue');
});
