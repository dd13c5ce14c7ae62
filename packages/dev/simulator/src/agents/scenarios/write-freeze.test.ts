import { withCluster } from '../outside-jest';

test.each(['combined', 'apart'])('a freeze of writes outlasts its leader, and leaves reads alone: %s', (layout) =>
  withCluster({ seed: 1, clientAgents: 1, layout }, async (cluster) => {
    const [agent] = cluster.clientAgents;
    const freeze = (Enabled) => cluster.json(agent, 'PUT /operator/write-freeze', { Enabled });
    await cluster.json(agent, 'PUT /kv/key', 'before');
    const { ID } = await cluster.json(agent, 'PUT /session/create', { TTL: '60s' });
    await freeze(true);
    (await cluster.leader()).machine.losePower();
    await cluster.timeline.sleep(20_000);
    const refusal = { status: 503, text: expect.stringContaining('writes are frozen') };
    expect(await cluster.ask(agent, 'PUT /kv/key', 'frozen')).toMatchObject(refusal);
    expect(await cluster.ask(agent, 'GET /kv/key?raw&consistent')).toMatchObject({ text: 'before' });
    expect(await cluster.ask(agent, `PUT /session/renew/${ID}`)).toMatchObject({ status: 200 });
    await freeze(false);
    expect(await cluster.json(agent, 'PUT /kv/key', 'after')).toBe(true);
  }),
);
