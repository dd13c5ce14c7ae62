import { HttpFailure } from '@tribune/agent-client/failure';
import type { HttpClient } from '@tribune/agent-client/http-client';
import type { Member } from '@tribune/model';
import { withContext } from '../../errors/command-error';

/** What the API of a running datacenter tells about its agents. */
export interface Running {
  /** The members of both gossip pools that have not left. */
  readonly members: readonly RunningMember[];
  /** The datacenters that its servers know, including their own. */
  readonly datacenters: readonly string[];
  /** Each component, such as `gossip of server-1`, whose own volume may hold state that its owner lacks. */
  readonly needingVolumes: readonly string[];
}

export interface RunningMember extends Pick<Member, 'name' | 'address' | 'tags'> {
  readonly pool: 'lan' | 'wan';
}

const LEFT = 3;

export const isServer = ({ tags }: RunningMember): boolean => tags.role === 'consul';

export const inspectRunning = (client: HttpClient): Promise<Running> =>
  withContext('Error inspecting the cluster', async () => {
    const lan = await membersOf(client, 'lan');
    const servers = lan.filter(isServer);
    if (servers.some(({ tags }) => !tags.build?.endsWith(':tribune')))
      throw new Error('it has servers of Consul: use "tribune migrate check"');
    if (servers.length === 0) throw new Error('the agent knows no server, or the token may not read their nodes');
    const { Config } = await client.ask('GET /v1/agent/self');
    const wan = Config.Server ? await membersOf(client, 'wan') : [];
    const members = [...lan, ...wan.filter(({ tags }) => tags.dc !== Config.Datacenter)];
    const datacenters = await client.ask('GET /v1/catalog/datacenters');
    // Older servers are reported for their version, and may not know their components.
    return { members, datacenters, needingVolumes: await componentsNeedingVolumes(client).catch(unlessUnknown) };
  });

async function membersOf(client: HttpClient, pool: RunningMember['pool']): Promise<readonly RunningMember[]> {
  const all = await client.ask('GET /v1/agent/members', pool === 'wan' ? { wan: true } : {});
  const present = all.filter(({ Status }) => Status !== LEFT);
  return present.map(({ Name, Addr, Tags }) => ({ name: Name, address: Addr, tags: Tags ?? {}, pool }));
}

async function componentsNeedingVolumes(client: HttpClient): Promise<readonly string[]> {
  const components = await client.ask('GET /v1/operator/components');
  const needing = components.filter((one) => 'NeedsVolume' in one && one.NeedsVolume);
  return needing.map(({ Component, Node }) => `${Component} of ${Node}`);
}

function unlessUnknown(error: unknown): readonly string[] {
  if (error instanceof HttpFailure && error.status === 404) return [];
  throw error;
}
