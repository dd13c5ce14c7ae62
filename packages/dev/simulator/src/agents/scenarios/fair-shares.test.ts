import type { SimAgent } from '../agent';
import type { Clients } from '../clients';
import type { Cluster } from '../cluster';
import { TOKENS, withCluster } from '../outside-jest';

/** A write that does not wait for its share is still overtaken by up to five commits of the flood, while it travels. */
const FLOOD = 160;
/** About twelve such writes fill a process. */
const VALUE = 'x'.repeat(50_000);

interface Writer {
  readonly clients: Clients;
  readonly agent: SimAgent;
  readonly token: (at: number) => string;
}

/** Sends a write when a flood has arrived. Returns how many of the flood's writes are committed between its start and its response. */
async function writesAhead({ timeline }: Cluster, flooder: Writer, victim: Writer): Promise<number> {
  const put = ({ clients, agent, token }: Writer, at: number, body: string) =>
    clients.http(agent, { method: 'PUT', path: `/kv/key-${at}`, token: token(at), body });
  let done = 0;
  const flood = Array.from({ length: FLOOD }, (_, at) => put(flooder, at, VALUE).then(() => done++));
  while (done === 0) await timeline.sleep(0.2);
  const before = done;
  expect((await put(victim, FLOOD, VALUE)).status).toBe(200);
  const ahead = done - before;
  await Promise.all(flood);
  return ahead;
}

test('a flood at a client agent is not ahead of another token, nor of another machine with its token', () =>
  withCluster({ seed: 1, clientAgents: 2 }, async (cluster) => {
    const [agent, other] = cluster.clientAgents as [SimAgent, SimAgent];
    const flooder = { clients: cluster.clients, agent, token: () => TOKENS.application };
    const elsewhere = cluster.clientsOn(other);
    const ahead = [
      await writesAhead(cluster, flooder, { ...flooder, token: () => TOKENS.stranger }),
      await writesAhead(cluster, flooder, { ...flooder, clients: elsewhere }),
      await writesAhead(cluster, flooder, { ...flooder, clients: elsewhere, agent: other }),
    ];
    expect(Math.max(...ahead)).toBeLessThan(FLOOD / 2);
  }));

test('without ACLs, a new token for each request gets no more than its address', () =>
  withCluster(
    { seed: 1, clientAgents: 1, hasAcls: false, settings: { telemetry: { prometheus_retention_time: '1m' } } },
    async (cluster) => {
      const [client] = cluster.clientAgents as [SimAgent];
      for (const agent of [client, await cluster.leader()]) {
        const flooder = { clients: cluster.clients, agent, token: (at: number) => `invented-${at}` };
        const ahead = await writesAhead(cluster, flooder, { ...flooder, clients: cluster.clientsOn(client) });
        expect(ahead).toBeLessThan(FLOOD / 2);
        const { text } = await cluster.ask(agent, 'GET /agent/metrics?format=prometheus');
        expect(Number(/^tribune_client_delayed_total (\d+)/m.exec(text)![1])).toBeGreaterThan(FLOOD / 2);
      }
    },
  ));
