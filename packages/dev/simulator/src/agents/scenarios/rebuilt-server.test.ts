import { withCluster } from '../outside-jest';

test('a client agent serves the state and the indexes of a rebuilt server at once, although its own revision is higher', () =>
  withCluster({ seed: 1, hasAcls: false, servers: 1, clientAgents: 1 }, async (cluster) => {
    const [server, client] = cluster.agents;
    const { timeline } = cluster;
    for (let round = 0; round < 100; round++) await cluster.json(server, 'PUT /kv/color', 'old');
    expect((await cluster.ask(client, 'GET /kv/color?raw')).text).toBe('old');
    await cluster.json(server, 'PUT /kv/other', '');
    expect((await cluster.ask(client, 'GET /kv/color?raw')).text).toBe('old');
    for (let round = 0; round < 3; round++) await cluster.ask(client, 'GET /kv/missing');
    server.machine.replaceDisk();
    await timeline.sleep(1);
    server.start();
    await cluster.insist({ method: 'PUT', path: '/kv/color', token: '', body: 'new' }, client);
    await timeline.sleep(2_000);
    for (let round = 0; round < 10; round++) {
      // The client agent does not follow this key, so it has to ask for the revision of this write.
      await cluster.json(server, 'PUT /kv/other', '');
      const sentMs = timeline.nowMs;
      expect((await cluster.ask(client, 'GET /kv/color?raw')).text).toBe('new');
      expect(timeline.nowMs - sentMs).toBeLessThan(100);
      const [own, servers] = [
        await cluster.ask(client, 'GET /kv/missing'),
        await cluster.ask(server, 'GET /kv/missing'),
      ];
      expect(own.index).toBe(servers.index);
    }
  }));

test('an event stream of summaries follows a rebuilt server', () =>
  withCluster({ seed: 1, hasAcls: false, servers: 1, clientAgents: 1 }, async (cluster) => {
    const [server, client] = cluster.agents;
    const register = (Service: string) =>
      cluster.insist({
        method: 'PUT',
        path: '/catalog/register',
        token: '',
        body: { Node: 'box', Address: '10.0.8.1', Service: { Service } },
      });
    for (let round = 0; round < 100; round++) await cluster.json(server, 'PUT /kv/color', `${round}`);
    await register('former');
    let events = '';
    const received = (text: string) => void (events += text);
    const watch = () => cluster.clients.http(client, { path: '/watch?topic=services', token: '', received });
    void watch().then(watch);
    await cluster.until('the snapshot', () => events.includes('former'));
    server.machine.replaceDisk();
    await cluster.timeline.sleep(1);
    server.start();
    await register('later');
    await cluster.until('the change', () => events.includes('later'));
    expect(events.length).toBeLessThan(20_000);
  }));

test('a server saves its scheduled snapshots although its DNS token does not exist', () => {
  const settings = { snapshot_agent: { local_storage: { path: '/tmp/saved' } } };
  return withCluster({ seed: 1, servers: 1, clientAgents: 0, isUnstarted: true, settings }, async (cluster) => {
    const [server] = cluster.servers;
    server.start();
    await cluster.timeline.sleep(10_000);
    expect([...server.machine.disk.directory('/tmp/saved').entries.keys()]).toEqual([expect.stringMatching(/\.snap$/)]);
  });
});
