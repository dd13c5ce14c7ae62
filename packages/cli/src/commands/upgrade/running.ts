import { LEVEL, levelOf, VERSION_TAG, type IntentionSettings } from '@tribune/model';
import { BUILD } from '@tribune/platform';
import { withContext } from '../../errors/command-error';
import type { HttpClient } from '../../http/http-client';

/** The settings of one agent that decide the mesh's default. */
export interface MeshAgent extends IntentionSettings {
  readonly nodeName: string;
  readonly isServer: boolean;
}

/** What the API of a running datacenter tells about its versions and settings. */
export interface Running {
  readonly datacenter: string;
  /** Undefined without ACLs. */
  readonly defaultPolicy: 'allow' | 'deny' | undefined;
  /** The agent that was asked. */
  readonly agent?: MeshAgent;
  /** The servers' verdict on a call between unknown services. Undefined without a mesh, and without ACLs, where any agent responds. */
  readonly isUnnamedCallAllowed?: boolean | undefined;
  /** Only a server knows this, so it is undefined at a client agent. */
  readonly isPrimary?: boolean | undefined;
  /** It is set in a secondary datacenter with ACLs. The failure is that of the last attempt. */
  readonly aclReplication?: { readonly failure: string | undefined } | undefined;
  readonly hasClientAgents: boolean;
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
    const { ACLResolverSettings: acl, DefaultIntentionPolicy } = self.DebugConfig as {
      readonly DefaultIntentionPolicy?: 'allow' | 'deny' | '';
      readonly ACLResolverSettings?: { readonly ACLDefaultPolicy?: 'allow' | 'deny' };
    };
    const hasAcls = servers.some(({ tags }) => tags['acls'] === '1');
    return {
      datacenter: self.Config.Datacenter,
      agent: {
        nodeName: self.Config.NodeName,
        isServer: self.Config.Server,
        defaultIntentionPolicy: DefaultIntentionPolicy || undefined,
        accessControl: { defaultPolicy: acl?.ACLDefaultPolicy ?? 'allow' },
      },
      isUnnamedCallAllowed: hasAcls ? await checkUnnamedCall(client) : undefined,
      defaultPolicy: hasAcls ? (acl?.ACLDefaultPolicy ?? 'deny') : undefined,
      isPrimary: self.Config.Server ? self.Config.PrimaryDatacenter === self.Config.Datacenter : undefined,
      aclReplication: hasAcls ? await inspectAclReplication(client) : undefined,
      hasClientAgents: members.length > servers.length,
      level: Math.min(...servers.map(({ tags }) => levelOf(tags))),
      versions: new Map(members.map(({ name, tags }) => [name, versionOf(tags)])),
    };
  });

async function inspectAclReplication(client: HttpClient): Promise<Running['aclReplication']> {
  const { Enabled, LastError, LastSuccess, LastErrorMessage } = await client.ask('GET /v1/acl/replication');
  if (!Enabled) return undefined;
  return {
    failure: LastErrorMessage && Date.parse(LastError) >= Date.parse(LastSuccess) ? LastErrorMessage : undefined,
  };
}

const checkUnnamedCall = (client: HttpClient): Promise<boolean | undefined> =>
  client.ask('GET /v1/connect/intentions/check', { source: 'upgrade-check', destination: 'upgrade-check' }).then(
    ({ Allowed }) => Allowed,
    () => undefined,
  );
