import { levelOf } from '@tribune/model';
import { withContext } from '../../errors/command-error';
import type { HttpClient } from '../../http/http-client';

/** What the API of a running datacenter tells about its versions and settings. */
export interface Running {
  readonly datacenter: string;
  /** Undefined without ACLs. */
  readonly defaultPolicy: 'allow' | 'deny' | undefined;
  /** The lowest level that a server announces. */
  readonly level: number;
  /** The members that run a version before 0.3.0, by name. */
  readonly early: ReadonlySet<string>;
  readonly members: ReadonlySet<string>;
}

const LEFT = 3;

export const inspectRunning = (client: HttpClient): Promise<Running> =>
  withContext('Error inspecting the cluster', async () => {
    const [self, all] = await Promise.all([client.ask('GET /v1/agent/self'), client.ask('GET /v1/agent/members')]);
    const members = all
      .filter(({ Status }) => Status !== LEFT)
      .map(({ Name, Tags }) => ({ name: Name, tags: Tags ?? {} }));
    if (members.some(({ tags }) => tags['role'] === 'consul' && !tags['build']?.endsWith(':tribune')))
      throw new Error('it has servers of Consul: use "tribune migrate check"');
    const servers = members.filter(({ tags }) => tags['role'] === 'consul');
    if (servers.length === 0) throw new Error('the agent knows no server, or the token may not read their nodes');
    const { ACLResolverSettings: acl } = self.DebugConfig as {
      readonly ACLResolverSettings?: { readonly ACLDefaultPolicy?: 'allow' | 'deny' };
    };
    // Tribune's agents announce their own version from 0.3.0 on.
    const early = members.filter(({ tags }) => tags['build']?.endsWith(':tribune') && !tags['tribune']);
    return {
      datacenter: self.Config.Datacenter,
      defaultPolicy: servers.some(({ tags }) => tags['acls'] === '1') ? (acl?.ACLDefaultPolicy ?? 'deny') : undefined,
      level: Math.min(...servers.map(({ tags }) => levelOf(tags))),
      early: new Set(early.map(({ name }) => name)),
      members: new Set(members.map(({ name }) => name)),
    };
  });
