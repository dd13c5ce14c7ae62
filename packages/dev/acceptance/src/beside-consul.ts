import { AgentProcess, eventually, loopbackFrom, type ProcessCluster, type ProcessRequest } from '@tribune/testkit';
import { condaProgram } from './client-program';

export const CONSUL = process.env.CONSUL_BINARY ?? 'consul';
/** What a test with a datacenter of Consul needs. */
export const CONSUL_PROGRAMS = [CONSUL, 'micromamba'];

/** The primary datacenter of Tribune. */
export const BESIDE_CONSUL: ProcessRequest = {
  servers: 1,
  clientAgents: 0,
  hasTenants: false,
  // The version of Consul that conda-forge has does not know the `tls` block.
  hasTls: false,
  network: loopbackFrom(31),
};

/** Describes the secondary datacenter `dc2`, with one server of Consul. */
export async function consulSecondaryOf(primary: ProcessCluster, settings: object = {}): Promise<ProcessRequest> {
  return {
    primary,
    datacenter: 'dc2',
    servers: 1,
    clientAgents: 0,
    program: [CONSUL],
    environment: await condaProgram(CONSUL, 'consul=1.7.3'),
    network: loopbackFrom(32),
    // That version has neither a port for gRPC with TLS nor a token for DNS.
    portsOf: () => AgentProcess.choosePorts(),
    tokens: { dns: undefined },
    settings: { performance: { raft_multiplier: 1 }, ...settings },
  };
}

/** Resolves when the first server of each datacenter knows all of them. */
export async function knowEachOther(...clusters: readonly ProcessCluster[]): Promise<void> {
  for (const { servers, datacenter } of clusters)
    await eventually(`${datacenter} knows all datacenters`, async () => {
      return (await servers[0]!.http.json<string[]>('/v1/catalog/datacenters')).length === clusters.length;
    });
}
