import { randomUUID } from 'node:crypto';
import { type AgentUnderTest, SETTINGS } from '../agents/agent';
import { type Cluster, DNS_TOKEN, SECURED, startCluster } from '../agents/cluster';
import { LoadTools } from '../agents/load-tools';
import { inWorkspace } from '../agents/workspace';
import { range } from '../mixes/dice';
import { Api } from '../scale/api';
import type { Program } from './programs';

const FIRST_PORT = 28_000;
/** All agents have the same address here, so they count as one client of a server. */
const LIMITS = { ...SETTINGS.limits, rpc_max_conns_per_client: 10_000 };

/** The application makes the measured load, and the bystander is another client of the same cluster. */
export const TOKENS = { application: randomUUID(), bystander: randomUUID() };
const RULES = `key_prefix "" { policy = "write" } session_prefix "" { policy = "write" }
service_prefix "" { policy = "write" } node_prefix "" { policy = "read" }`;

/** The cluster has a service of this name, with this many healthy instances. */
export const SERVICE = { name: 'web', instances: 10 };

/** A cluster in production shape, with restricted tokens and one service. */
export interface Stage {
  readonly cluster: Cluster;
  /** It has the management token, and prepares the data. */
  readonly operator: Api;
  /** Returns load generators with the application's token. */
  readonly toolsFor: (seconds: number) => LoadTools;
}

export const apiOf = (agent: AgentUnderTest, token = ''): Api => new Api(['127.0.0.1'], agent.httpPort, token);

/** Returns the registration of a healthy instance. */
export const instanceOf = (service: string, node: number, Meta: Readonly<Record<string, string>> = {}): object => ({
  Node: `n${node}`,
  Address: `127.9.0.${node + 1}`,
  Service: { Service: service, Port: 80, Meta },
  Check: { Name: service, ServiceID: service, Status: 'passing' },
});

/** Measures the programs one after another, each on a new cluster that has the machine to itself. */
export async function onStages<T>(
  programs: readonly Program[],
  clientAgents: number,
  measure: (stage: Stage) => Promise<T>,
): Promise<T[]> {
  const results: T[] = [];
  for (const { command } of programs) {
    const started: AgentUnderTest[] = [];
    const run = async (folder: string): Promise<T> => {
      try {
        const request = { ...SECURED, clientAgents, settings: { limits: LIMITS } };
        const cluster = await startCluster(command, { folder, port: FIRST_PORT, started }, request);
        return await measure(await prepare(cluster, folder));
      } finally {
        await Promise.all(started.map((agent) => agent.stop()));
      }
    };
    results.push(await inWorkspace(run));
  }
  return results;
}

async function prepare(cluster: Cluster, folder: string): Promise<Stage> {
  const operator = apiOf(cluster.leader);
  await operator.write('PUT', '/acl/policy', { Name: 'application', Rules: RULES });
  for (const SecretID of [DNS_TOKEN, ...Object.values(TOKENS)])
    await operator.write('PUT', '/acl/token', { SecretID, Policies: [{ Name: 'application' }] });
  for (const node of range(SERVICE.instances))
    await operator.write('PUT', '/catalog/register', instanceOf(SERVICE.name, node));
  return { cluster, operator, toolsFor: (seconds) => new LoadTools(seconds, folder, TOKENS.application) };
}
