import { equal } from 'node:assert';
import type { Drill } from './drill';

const BACKLOG_WRITES = 20;
const BACKLOG_VALUE = 'x'.repeat(100_000);

/** Once tenancy is enabled, a request for a namespace also succeeds at the agents that have not received that change yet. */
export const lateTenancy: Drill = {
  cluster: { clientAgents: 1, hasAcls: false },
  async run(cluster) {
    await cluster.timeline.sleep(4_000);
    const leader = await cluster.leader();
    const lagging = [cluster.servers.find((one) => one !== leader)!, cluster.clientAgents[0]!];
    for (const agent of lagging) agent.process.pause();
    for (let at = 0; at < BACKLOG_WRITES; at++) await cluster.json(leader, `PUT /kv/${at}`, BACKLOG_VALUE);
    await cluster.json(leader, 'PUT /operator/tenancy', { Enabled: true });
    await cluster.json(leader, 'PUT /namespace', { Name: 'new' });
    await cluster.json(leader, 'PUT /kv/key?ns=new', 'value');
    const responses = Promise.all(lagging.map((agent) => cluster.ask(agent, 'GET /kv/key?raw&ns=new')));
    await cluster.timeline.sleep(10);
    for (const agent of lagging) agent.process.resume();
    for (const { text } of await responses) equal(text, 'value');
  },
};
