import type { Cluster } from '../cluster';
import { NAMESPACE, TOKENS, withCluster } from '../outside-jest';

const IN_SHOP = `ns=${NAMESPACE}`;

/** An application with a TTL check at the first client agent. */
function queueAt(cluster: Cluster) {
  const [server, agent] = [cluster.servers[0], cluster.clientAgents[0]];
  const put = async (path: string, body?: object): Promise<number> =>
    (await cluster.clients.http(agent, { method: 'PUT', path, token: TOKENS.application, body })).status;
  const subject = { Node: agent.name, ServiceID: 'queue', Namespace: NAMESPACE };
  const operation = {
    Service: { Verb: 'delete', Node: agent.name, Service: { ID: 'queue', Service: 'queue', Namespace: NAMESPACE } },
  };
  return {
    server,
    agent,
    put,
    register: () => put('/agent/service/register', { Name: 'queue', Check: { TTL: '10m', Status: 'passing' } }),
    beat: (verb: string) => put(`/agent/check/${verb}/service:queue`),
    remove: {
      deregister: () => cluster.json(server, 'PUT /catalog/deregister', subject),
      txn: () => cluster.json(server, 'PUT /txn', [operation]),
      command: () =>
        cluster.command(server, `catalog remove -node=${agent.name} -service=queue -namespace=${NAMESPACE}`),
    },
    async countAfter(waitMs: number): Promise<number> {
      await cluster.timeline.sleep(waitMs);
      return (await cluster.json<unknown[]>(server, `GET /catalog/service/queue?${IN_SHOP}`)).length;
    },
  };
}

test("a removal through Consul's routes ends when the instance recovers, and one by the command does not", () =>
  withCluster({ seed: 1, clientAgents: 1 }, async (cluster) => {
    const { agent, register, beat, remove, countAfter } = queueAt(cluster);
    await register();
    for (const route of [remove.deregister, remove.txn]) {
      await beat('fail');
      await route();
      expect([await countAfter(130_000), await beat('fail')]).toEqual([0, 404]);
      expect([await beat('pass'), await countAfter(500)]).toEqual([200, 1]);
    }

    await remove.deregister();
    expect([await countAfter(3_000), await beat('pass'), await countAfter(3_000)]).toEqual([0, 404, 0]);
    expect(agent.hasPrinted(/WARN.*Heartbeat refused.*queue/)).toBe(true);
    expect([await register(), await beat('pass'), await countAfter(0)]).toEqual([200, 200, 1]);

    // The instance recovers between the job's read and its write.
    await beat('fail');
    await beat('pass');
    await remove.deregister();
    expect(await countAfter(500)).toBe(1);

    await beat('fail');
    await remove.deregister();
    await remove.command();
    expect([await countAfter(500), await beat('pass'), await countAfter(130_000)]).toEqual([0, 200, 0]);
  }));

test('an instance that was removed while its node had failed returns with the node', () =>
  withCluster({ seed: 1, clientAgents: 1 }, async (cluster) => {
    const { agent, register, remove, countAfter } = queueAt(cluster);
    await register();
    agent.process.kill();
    await cluster.timeline.sleep(30_000);
    await remove.deregister();
    expect(await countAfter(0)).toBe(0);
    agent.start();
    expect(await countAfter(5_000)).toBe(1);
  }));

test('a live node returns after its deregistration, but not after the command', () =>
  withCluster({ seed: 1, clientAgents: 1 }, async (cluster) => {
    const { server, agent, register, put, countAfter } = queueAt(cluster);
    await register();
    await cluster.timeline.sleep(90_000);
    await cluster.json(server, 'PUT /catalog/deregister', { Node: agent.name });
    expect([await countAfter(0), await countAfter(5_000), await put('/session/create', {})]).toEqual([0, 1, 200]);
    await cluster.command(server, `catalog remove -node=${agent.name}`);
    expect(await countAfter(130_000)).toBe(0);
  }));

test('an instance that a job removes during an override returns at its end, also across a restart of its agent', () =>
  withCluster({ seed: 1, clientAgents: 1 }, async (cluster) => {
    const { server, agent, register, remove, countAfter } = queueAt(cluster);
    const set = (body: object) => cluster.json(server, `PUT /catalog/instance/${agent.name}/queue?${IN_SHOP}`, body);
    await register();
    await set({ Drain: true, DrainUntil: '20s' });
    await remove.deregister();
    expect([await countAfter(15_000), await countAfter(10_000)]).toEqual([0, 1]);

    // The drain ends between the job's read and its write.
    for (const Drain of [true, false]) await set({ Drain }).then(() => countAfter(1_000));
    await remove.deregister();
    expect(await countAfter(1_000)).toBe(1);

    await set({ Maintenance: true });
    await remove.txn();
    expect(await countAfter(15_000)).toBe(0);
    agent.process.kill();
    await set({ Maintenance: false });
    agent.start();
    expect(await countAfter(10_000)).toBe(1);
  }));

test.each([true, false])('an agent corrects a restored catalog at once (it has a token: %s)', (hasToken) =>
  withCluster({ seed: 1, clientAgents: 1 }, async (cluster) => {
    const { server, agent, register, put, countAfter } = queueAt(cluster);
    const request = { path: '/snapshot', token: TOKENS.operator };
    const save = async () =>
      Buffer.from((await cluster.clients.http(server, { ...request, encoding: 'latin1' })).text, 'latin1');
    const restore = (body: Buffer) => cluster.insist({ ...request, method: 'PUT', body }, server);
    if (!hasToken) await cluster.json(agent, 'PUT /agent/token/agent', { Token: '' });
    const withoutQueue = await save();
    await register();
    expect(await countAfter(3_000)).toBe(1);
    const withQueue = await save();

    await restore(withoutQueue);
    expect([await countAfter(0), await countAfter(2_000)]).toEqual([0, 1]);
    expect([await put('/agent/service/deregister/queue'), await countAfter(0)]).toEqual([200, 0]);
    await restore(withQueue);
    expect([await countAfter(0), await countAfter(2_000)]).toEqual([1, 0]);
  }),
);

test('an agent fills the catalog of a rebuilt server at once, and its later changes do not wait for former revisions', () =>
  withCluster({ seed: 1, servers: 1, clientAgents: 1, hasAcls: false }, async (cluster) => {
    const [server, agent] = cluster.agents;
    const names = async () => Object.keys(await cluster.json<object>(server, 'GET /catalog/services'));
    for (let round = 0; round < 100; round++) await cluster.json(server, 'PUT /kv/color', 'old');
    await cluster.json(agent, 'PUT /agent/service/register', { Name: 'first' });
    server.machine.replaceDisk();
    await cluster.timeline.sleep(1);
    server.start();
    await cluster.insist({ method: 'PUT', path: '/kv/color', token: '', body: 'new' }, agent);
    await cluster.timeline.sleep(4_000);
    expect(await names()).toContain('first');
    await cluster.json(agent, 'PUT /agent/service/register', { Name: 'second' });
    expect(await names()).toContain('second');
  }));
