import { NAMESPACE, TOKENS, withCluster } from '../outside-jest';

interface Service {
  readonly Name: string;
  readonly Instances: readonly unknown[];
}

test('a copy that is kept with cursors equals the catalog, across agents and the loss of the leader', () =>
  withCluster({ seed: 1, clientAgents: 1 }, async (cluster) => {
    const { timeline, agents, clientAgents } = cluster;
    const copy = new Map<string, Service>();
    const completeness = new Set<unknown>();
    let since = '';
    let comparisons = 0;
    const read = (query: string, agent = timeline.pick(agents.filter(({ machine }) => machine.isOn))) =>
      cluster.insist({ path: `/health/services${query}`, token: TOKENS.application }, agent);

    async function update(): Promise<void> {
      const { headers, text } = await read(`?since=${since}`);
      completeness.add(headers['x-tribune-complete']);
      if (headers['x-tribune-complete'] === 'true') copy.clear();
      for (const service of JSON.parse(text) as Service[])
        if (service.Instances.length > 0) copy.set(service.Name, service);
        else copy.delete(service.Name);
      since = String(headers['x-tribune-cursor']);
    }

    function change(): Promise<unknown> {
      const [Node, name] = [timeline.pick(['x', 'y']), timeline.pick(['a', 'b', 'c', 'd'])];
      const node = { Node, Address: '10.0.8.1', Namespace: NAMESPACE };
      const Status = timeline.pick(['passing', 'warning', 'critical']);
      const [path, body] = timeline.pick<readonly [string, object]>([
        ['register', { ...node, Service: { Service: name }, Check: { Name: name, ServiceID: name, Status } }],
        ['register', { ...node, Service: { Service: name, ID: timeline.pick(['a', 'b']) } }],
        ['register', { ...node, Check: { Name: 'disk', Status } }],
        ['deregister', timeline.pick([{ ...node, ServiceID: name }, { Node }])],
      ]);
      return cluster.ask(clientAgents[0], `PUT /catalog/${path}`, body);
    }

    for (let round = 0; round < 60; round++) {
      if (round === 30) (await cluster.leader()).machine.losePower();
      await change();
      await update();
      const whole = await read('');
      // The agents' own checks can change between the two requests.
      if (whole.headers['x-tribune-cursor'] !== since) continue;
      comparisons++;
      expect(Object.fromEntries(copy)).toEqual(
        Object.fromEntries((JSON.parse(whole.text) as Service[]).map((service) => [service.Name, service])),
      );
    }
    expect(comparisons).toBeGreaterThan(40);
    expect(completeness).toEqual(new Set(['true', 'false']));
  }));
