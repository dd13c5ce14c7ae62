import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { NAMESPACE, TOKENS } from '../outside-jest';

export const [OLD, NEW, SPARE] = ['10.1.0.1', '10.1.0.2', '10.1.0.50'];

/** An address, or else a status or the code of DNS. */
type Answer = string | number;

/** The service `db` of an external node, as the clients of one agent see it. */
interface Database {
  readonly server: SimAgent;
  readonly agent: SimAgent;
  readonly narrow: string;
  readonly readers: readonly (() => Promise<Answer>)[];
  place(address: string, service?: object): Promise<unknown>;
  http(token: string, path: string): Promise<Answer>;
  dns(name: string): Promise<string>;
  all(): Promise<readonly Answer[]>;
  expectFor(spanMs: number, address: string): Promise<void>;
  restartAgent(): Promise<void>;
}

export async function databaseIn(cluster: Cluster, isBare = false): Promise<Database> {
  const { clients, timeline } = cluster;
  const [server, agent] = [cluster.servers[0]!, cluster.clientAgents[0]!];
  const Namespace = isBare ? undefined : NAMESPACE;
  const place = (Address: string, Service: object = { Service: 'db' }) =>
    cluster.json(server, 'PUT /catalog/register', { Node: 'ext', Address, Service: { ...Service, Namespace } });
  async function http(token: string, path: string): Promise<string | number> {
    const { status, text } = await clients.http(agent, { path, token });
    return status === 200 ? (/10\.1\.0\.\d+/.exec(text)?.[0] ?? 'none') : status;
  }
  async function dns(name: string): Promise<string> {
    const { code, addresses } = await clients.resolve(agent, `${name}.consul`);
    return addresses.join() || code;
  }
  /** This token may not read the sidecar, so servers respond to it. */
  async function narrowToken(): Promise<string> {
    const Rules = 'service "db" { policy = "read" } node_prefix "" { policy = "read" }';
    await cluster.json(server, 'PUT /acl/policy', { Name: 'narrow', Namespace, Rules });
    const body = { Namespace, Policies: [{ Name: 'narrow' }] };
    return (await cluster.json<{ SecretID: string }>(server, 'PUT /acl/token', body)).SecretID;
  }
  await place(OLD);
  await place(OLD, { Service: 'db-proxy', Kind: 'connect-proxy', Port: 2, Proxy: { DestinationServiceName: 'db' } });
  await cluster.json(server, 'POST /query', { Name: 'nearest', Service: { Service: 'db', Namespace } });
  const narrow = isBare ? '' : await narrowToken();
  const readers = [
    () => dns(isBare ? 'db.service' : `db.service.${NAMESPACE}.ns`),
    () => http(TOKENS.application, '/health/service/db?stale'),
    () => http(TOKENS.application, '/catalog/service/db?cached'),
    () => http(narrow, '/health/service/db?stale'),
    () => http(narrow, '/health/service/db?cached&passing'),
  ];
  const all = () => Promise.all(readers.map((read) => read()));
  return {
    server,
    agent,
    narrow,
    readers,
    place,
    http,
    dns,
    all,
    async expectFor(spanMs: number, address: string): Promise<void> {
      for (const endMs = timeline.nowMs + spanMs; timeline.nowMs < endMs; await timeline.sleep(900))
        expect(await all()).toEqual(readers.map(() => address));
    },
    async restartAgent(): Promise<void> {
      await agent.stop('SIGQUIT');
      agent.start();
      await timeline.sleep(2_500);
    },
  };
}
