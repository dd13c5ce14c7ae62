import { LEVEL, levelOf, VERSION_TAG } from '@tribune/model';
import { BUILD } from '@tribune/platform';
import { withContext } from '../../errors/command-error';
import type { HttpClient } from '../../http/http-client';

/** What the API of a running datacenter tells about its versions and settings. */
export interface Running {
  readonly datacenter: string;
  /** Undefined without ACLs. */
  readonly defaultPolicy: 'allow' | 'deny' | undefined;
  /** The lowest level that a server announces. */
  readonly level: number;
  /** The version of each member, by name. It is undefined for the agents of this build, and for those of Consul. */
  readonly versions: ReadonlyMap<string, string | undefined>;
}

const LEFT = 3;
/** Agents announce their version from the release after this one on. */
const UNANNOUNCED = '0.2.0';

/** A build between two releases counts as the earlier one. A server whose tags have no room for its version still has a level. */
export function versionOf(tags: Readonly<Record<string, string>>): string | undefined {
  const { build, [VERSION_TAG]: version } = tags;
  if (!build?.endsWith(':tribune') || version === BUILD.version) return undefined;
  return version?.replace(/[+-].*/, '') ?? (levelOf(tags) < LEVEL ? UNANNOUNCED : undefined);
}

/** Whether a version of {@link Running.versions} lacks the changes that came after a release. */
export const isAtMost = (version: string | undefined, release: string): boolean =>
  version !== undefined && version.localeCompare(release, 'en', { numeric: true }) <= 0;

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
    return {
      datacenter: self.Config.Datacenter,
      defaultPolicy: servers.some(({ tags }) => tags['acls'] === '1') ? (acl?.ACLDefaultPolicy ?? 'deny') : undefined,
      level: Math.min(...servers.map(({ tags }) => levelOf(tags))),
      versions: new Map(members.map(({ name, tags }) => [name, versionOf(tags)])),
    };
  });
