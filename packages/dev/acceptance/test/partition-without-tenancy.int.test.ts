import { type AgentProcess, ProcessCluster } from '@tribune/testkit';

let cluster: ProcessCluster;

afterAll(() => cluster.dispose());

test('a client agent with a partition joins default while tenancy is off, and its partition after that', async () => {
  cluster = await ProcessCluster.start({ servers: 1, clientAgents: 0, hasAcls: false });
  const [{ http }] = cluster.servers as [AgentProcess];
  const settings = { partition: 'eu', service: { name: 'web' }, leave_on_terminate: true };
  const client = (await cluster.addClientAgent(settings)).start();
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
