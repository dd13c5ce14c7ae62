import { NAMESPACE, withCluster, withFederation } from '../outside-jest';

const DB = `db.service.${NAMESPACE}.ns.consul`;

const register = (cluster, Address: string) =>
  cluster.json(cluster.servers[0], 'PUT /catalog/register', {
    ...{ Node: 'Db-1', Address },
    Service: { Service: 'Db', Namespace: NAMESPACE },
  });

async function lookUp({ clients }, agent, name: string): Promise<string> {
  const { code, addresses } = await clients.resolve(agent, name);
  return code === 'NOERROR' ? addresses.join() : code;
}

async function reload(cluster, agent, dns_config: object): Promise<void> {
  agent.configure({ dns_config });
  await cluster.json(agent, 'PUT /agent/reload');
}

describe.each(['combined', 'all-apart'])('with the layout %s', (layout) => {
  test.each([
    [{}, '192.0.2.5', '192.0.2.5'],
    [{ max_stale: '1m' }, '192.0.2.5', 'SERVFAIL'],
    [{ allow_stale: false }, 'SERVFAIL', 'SERVFAIL'],
  ])('DNS with %j gives %s soon after the loss of the quorum, and %s later', (settings, soon, later) =>
    withCluster({ seed: 1, layout, clientAgents: 1 }, async (cluster) => {
      const { servers, clientAgents, timeline } = cluster;
      const agents = [servers[0], clientAgents[0]];
      const questions = agents.flatMap((agent) => [DB, 'db-1.node.consul'].map((name) => [agent, name]));
      const answers = async () => [...new Set(await Promise.all(questions.map((one) => lookUp(cluster, ...one))))];
      for (const agent of agents) await reload(cluster, agent, settings);
      for (let host = 1; host <= 5; host++) {
        await register(cluster, `192.0.2.${host}`);
        if (soon !== 'SERVFAIL') await timeline.sleep(1_000);
        expect(await answers()).toEqual([`192.0.2.${host}`]);
      }
      expect(await lookUp(cluster, clientAgents[0], 'none.service.consul')).toBe('NXDOMAIN');
      for (const { machine } of servers.slice(1)) machine.losePower();
      await timeline.sleep(15_000);
      expect(await answers()).toEqual([soon]);
      await timeline.sleep(50_000);
      expect(await answers()).toEqual([later]);
      servers[0].machine.losePower();
      await timeline.sleep(15_000);
      expect(await lookUp(cluster, clientAgents[0], DB)).toBe(later);
      for (const server of servers) server.start();
      await cluster.until('answers', async () => (await answers().catch(() => [])).join() === '192.0.2.5', 60_000);
    }),
  );
});

test('with a limit, the names of another datacenter need its leader', () =>
  withFederation({ seed: 1, hasPeer: false }, async ({ primary, secondary, timeline }) => {
    const [agent] = primary.clientAgents;
    await reload(primary, agent, { max_stale: '5s' });
    await register(secondary, '192.0.2.1');
    expect(await lookUp(primary, agent, 'db-1.node.dc2.consul')).toBe('192.0.2.1');
    for (const { machine } of secondary.servers.slice(1)) machine.losePower();
    await timeline.sleep(60_000);
    expect(await lookUp(primary, agent, 'db-1.node.dc2.consul')).toBe('SERVFAIL');
  }));
