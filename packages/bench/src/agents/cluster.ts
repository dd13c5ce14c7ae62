import { AgentUnderTest } from './agent';

export interface Cluster {
  readonly leader: AgentUnderTest;
  readonly follower: AgentUnderTest;
  readonly client: AgentUnderTest;
  readonly all: readonly AgentUnderTest[];
}

export interface ClusterPlace {
  readonly port: number;
  readonly folder: string;
  /** Gets each agent that runs, also if another one fails to start. */
  readonly started: AgentUnderTest[];
}

/** Servers and one client agent, with the default timing of the program. */
export async function startCluster(program: string, servers: number, place: ClusterPlace): Promise<Cluster> {
  const ports = Array.from({ length: servers + 1 }, (_, i) => place.port + 10 * i);
  const joining = { retry_join: ports.slice(0, servers).map((one) => `127.0.0.1:${one + 2}`), retry_interval: '1s' };
  const start = async (port: number, i: number): Promise<AgentUnderTest> => {
    const role = { server: i < servers, bootstrap_expect: i < servers ? servers : 0, performance: {} };
    const agent = await AgentUnderTest.start(`agent-${port}`, program, place.folder, port, { ...joining, ...role });
    place.started.push(agent);
    return agent;
  };
  const all = await Promise.all(ports.map(start));
  const { body } = await all[0]!.send('GET', '/v1/status/leader');
  const leader = all.find(({ httpPort }) => body.includes(`:${httpPort + 4}`))!;
  return { leader, follower: all.find((agent) => agent !== leader)!, client: all[servers]!, all };
}
