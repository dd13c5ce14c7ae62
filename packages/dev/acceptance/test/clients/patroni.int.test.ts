import { eventually, ProcessCluster, UNSECURED, UNVARIED } from '@tribune/testkit';
import { describeClient, type RunningClient } from '../../src/client-program';
import { patroniMember } from './token-users/patroni';

describeClient("Patroni's Consul layer 4.1.5", ['python3'], () => {
  let cluster: ProcessCluster;
  const members: RunningClient[] = [];
  beforeAll(async () => {
    cluster = await ProcessCluster.start({ ...UNSECURED, ...UNVARIED, clientAgents: 0 });
  });
  afterAll(async () => {
    await Promise.all(members.map((member) => member.stop()));
    await cluster.dispose();
  });

  async function start(name: string, port: number): Promise<RunningClient> {
    const member = await patroniMember(name, port);
    members.push(member);
    return member;
  }

  const leads = (member: RunningClient): Promise<unknown> =>
    eventually('a leader', async () => member.output.includes('leader\n')).catch((error: Error) => {
      throw new Error(`${error.message}\n${member.output}`, { cause: error });
    });

  test('another member becomes the leader after the leader was killed', async () => {
    const [first, second] = cluster.servers;
    const killed = await start('a', first!.ports.http);
    await leads(killed);
    const next = await start('b', second!.ports.http);
    await eventually(
      'both members',
      async () => (await second!.http.json<string[]>('/v1/kv/service/pg/members/?keys')).length === 2,
    );
    await eventually(
      'the primary in the catalog',
      async () => (await second!.http.json<unknown[]>('/v1/catalog/service/pg?tag=primary')).length === 1,
    );
    expect(next.output).toBe('');
    await killed.stop('SIGKILL');
    await leads(next);
  });
});
