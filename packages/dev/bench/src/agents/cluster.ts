import { join } from 'node:path';
import { type AgentProcess, ProcessCluster, type ProcessRequest, TOKENS, UNSECURED, UNVARIED } from '@tribune/testkit';
import { AgentUnderTest, portsFrom, SETTINGS } from './agent';
import { wordsOf } from './comparison';

export interface Cluster {
  /** It holds the certificates. */
  readonly directory: string;
  readonly servers: readonly AgentUnderTest[];
  readonly clients: readonly AgentUnderTest[];
  readonly all: readonly AgentUnderTest[];
  /** It led when the cluster had started. */
  readonly leader: AgentUnderTest;
  readonly follower: AgentUnderTest;
  currentLeader(): Promise<AgentUnderTest>;
  /** Starts a further client agent, which also has these settings. */
  addClient(settings?: object): Promise<AgentUnderTest>;
}

export interface ClusterPlace {
  /** Each agent has ten ports, from this one on. */
  readonly port: number;
  readonly folder: string;
  /** Gets each agent that the caller has to stop. */
  readonly started: AgentUnderTest[];
}

/** The benchmark creates this token. */
export const DNS_TOKEN = TOKENS.dns;

/** Requests without a token use the management token, which is for the setup alone. */
export const SECURED: ProcessRequest = {
  hasAcls: true,
  hasTls: true,
  hasAutoEncrypt: false,
  hasPublicTls: true,
  tokens: { default: TOKENS.operator, agent: TOKENS.operator, dns: DNS_TOKEN },
};

/** Describes a cluster of either program, which a seed never varies. */
export const benchmarkOf = (program: string, directory: string, port: number): ProcessRequest => ({
  ...UNSECURED,
  ...UNVARIED,
  program: wordsOf(program),
  directory,
  clientAgents: 0,
  portsOf: (index) => portsFrom(port + 10 * index),
});

/** Starts such a cluster, and wraps its agents for measurements. */
export async function startCluster(
  program: string,
  place: ClusterPlace,
  request: ProcessRequest = {},
): Promise<Cluster> {
  const directory = join(place.folder, `cluster-${place.port}`);
  // A client agent that has done its part leaves, so that it does not count as failed.
  const settings = { ...SETTINGS, leave_on_terminate: undefined, ...request.settings };
  const cluster = await ProcessCluster.start({ ...benchmarkOf(program, directory, place.port), ...request, settings });
  const measured = async (process: AgentProcess): Promise<AgentUnderTest> => {
    const agent = new AgentUnderTest(process);
    place.started.push(agent);
    await agent.firstWrite();
    return agent;
  };
  const all = await Promise.all(cluster.agents.map(measured));
  const [servers, clients] = [all.slice(0, cluster.servers.length), all.slice(cluster.servers.length)];
  const currentLeader = async (): Promise<AgentUnderTest> => all[cluster.indexOf(await cluster.leader())]!;
  const leader = await currentLeader();
  const follower = all.find((one) => one !== leader)!;
  const addClient = async (own?: object): Promise<AgentUnderTest> =>
    measured((await cluster.addClientAgent(own)).start());
  return { directory, servers, clients, all, leader, follower, currentLeader, addClient };
}

/** Starts a cluster of one server without ACLs or TLS, and resolves after its first write. */
export async function startServer(
  program: string,
  directory: string,
  port: number,
  settings: object = {},
): Promise<AgentUnderTest> {
  const request = { ...benchmarkOf(program, directory, port), servers: 1, settings: { ...SETTINGS, ...settings } };
  const { servers } = await ProcessCluster.create(request);
  const server = new AgentUnderTest(servers[0]!.start());
  await server.firstWrite();
  return server;
}
