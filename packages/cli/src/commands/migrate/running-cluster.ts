import type { HttpClient } from '@tribune/agent-client/http-client';
import { isFollower } from '@tribune/model';
import { withContext } from '../../errors/command-error';

/** What the API of a running datacenter tells about it, beyond its state. */
export interface RunningCluster {
  readonly datacenter: string;
  readonly primary: string;
  readonly datacenters: readonly string[];
  /** The names of the servers, with the leader last. */
  readonly servers: readonly string[];
  /** Those of them that already run Tribune, and follow Consul's leader. */
  readonly followers: readonly string[];
  readonly unhealthyServers: readonly string[];
  readonly clientAgents: number;
  /** The agent that was asked, unless it runs Tribune. */
  readonly consulAgent?: { readonly usesStreaming: boolean } | undefined;
}

const ALIVE = 1;

export const inspectCluster = (client: HttpClient): Promise<RunningCluster> =>
  withContext('Error inspecting the cluster', async () => {
    const [{ Config, DebugConfig, Member }, datacenters, raft, members] = await Promise.all([
      client.ask('GET /v1/agent/self'),
      client.ask('GET /v1/catalog/datacenters'),
      client.ask('GET /v1/operator/raft/configuration'),
      client.ask('GET /v1/agent/members'),
    ]);
    // A client agent often has no primary_datacenter in its configuration, so the servers are asked, too.
    const replication = await client.ask('GET /v1/acl/replication', {}, { accepts: [401] });
    const alive = members.filter(({ Status }) => Status === ALIVE);
    const servers = raft.Servers.toSorted((a, b) => Number(a.Leader) - Number(b.Leader)).map(({ Node }) => Node);
    return {
      datacenter: Config.Datacenter,
      primary: replication?.SourceDatacenter || Config.PrimaryDatacenter || Config.Datacenter,
      datacenters,
      servers,
      followers: alive.filter(({ Tags }) => isFollower({ tags: Tags ?? {} })).map(({ Name }) => Name),
      unhealthyServers: servers.filter((server) => !alive.some(({ Name }) => Name === server)),
      clientAgents: alive.filter(({ Tags }) => Tags?.['role'] === 'node').length,
      consulAgent: Member.Tags?.['build']?.endsWith(':tribune')
        ? undefined
        : { usesStreaming: DebugConfig?.['UseStreamingBackend'] === true },
    };
  });
