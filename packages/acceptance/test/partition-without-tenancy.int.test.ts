import { AgentProcess } from '@tribune/testkit';
import { ServerCluster } from '../src/server-cluster';

let cluster: ServerCluster;
let client: AgentProcess;

afterAll(() => Promise.all([cluster.dispose(), client.dispose()]));

test('a client agent with a partition joins default while tenancy is off, and its partition after that', async () => {
  cluster = await ServerCluster.start(1);
  const [{ http, ports }] = cluster.servers as [AgentProcess];
  const join = { retry_join: [`127.0.0.1:${ports.serf_lan}`], retry_interval: '1s' };
  client = (await AgentProcess.create('c', { ...join, partition: 'eu', service: { name: 'web' } })).start();
  const hasService = (query: string) =>
    http.until<object[]>(`/v1/health/service/web?passing${query}`, ({ length }) => length === 1);
  await hasService('');
  await client.process.prints(/partition .*eu.* has no effect/);

  await client.process.stop('SIGTERM');
  await http.put('/v1/operator/tenancy', { Enabled: true });
  await http.put('/v1/partition', { Name: 'eu' });
  client.start();
  await hasService('&partition=eu');
  expect(client.process.output).not.toContain('has no effect');
});
