import { join } from 'node:path';
import { ProcessCluster, UNSECURED, UNVARIED } from '@tribune/testkit';
import { describeClient, pythonPackages, run } from '../../src/client-program';

describeClient('py-consul 1.8.0', ['python3'], () => {
  let cluster: ProcessCluster;
  beforeAll(async () => {
    cluster = await ProcessCluster.start({ ...UNSECURED, ...UNVARIED, clientAgents: 0 });
  });
  afterAll(() => cluster.dispose());

  test('keys, locks, services and members', async () => {
    const environment = await pythonPackages('py-consul-1.8.0', ['py-consul==1.8.0']);
    const ports = cluster.servers.slice(0, 2).map((server) => String(server.ports.http));
    const output = await run('python3', [join(__dirname, 'programs/py_consul.py'), ...ports], { environment });
    expect(JSON.parse(output)).toEqual({
      put: true,
      get: 'blue',
      outdated: false,
      current: true,
      changed: 'red',
      lock: [true, false],
      released: true,
      services: ['v2'],
      passing: [80],
      members: ['s0', 's1', 's2'],
      peers: 3,
    });
  });
});
