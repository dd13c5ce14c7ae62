import { newToken, serverSecret, tokenEntry } from '@tribune/acl';
import type { AgentConfig } from '@tribune/config';
import { joinHostPort, type Clock, type Random } from '@tribune/platform';
import { clusterCaIn, serverOf, trustedCertificates, type Invitation, type Welcome } from '@tribune/model';
import {
  ownChange,
  type EnrolmentConfiguration,
  type MembershipApi,
  type Pool,
  type StateApi,
} from '@tribune/protocol';
import { encodeCommand, type View } from '@tribune/state-store';
import { DEFAULT_NAME, tenant } from '@tribune/tenancy';

export interface SettingsCollaborators {
  readonly view: View;
  readonly state: Pick<StateApi, 'propose'>;
  readonly membership: Pick<MembershipApi, 'members' | 'keyring'>;
  readonly clock: Clock;
  readonly random: Random;
}

/**
 * What a server tells a new client agent with `auto_config`, in the keys of configuration files: datacenter, servers to join, gossip
 * key, TLS, and a token of its own.
 */
export async function agentSettings(
  config: AgentConfig,
  node: string,
  collaborators: SettingsCollaborators,
  partition = DEFAULT_NAME,
): Promise<Readonly<Record<string, unknown>>> {
  const { gossip, tls, accessControl: acl } = config;
  const key = await gossipKey(config, collaborators.membership);
  return {
    datacenter: config.datacenter,
    node_name: node,
    retry_join: await gossipAddresses(config.datacenter, collaborators.membership),
    ...(key !== '' && {
      encrypt: key,
      encrypt_verify_incoming: gossip.encryptVerifyIncoming,
      encrypt_verify_outgoing: gossip.encryptVerifyOutgoing,
    }),
    tls: {
      internal_rpc: {
        verify_outgoing: tls.internalRpc.verifyOutgoing,
        verify_server_hostname: tls.internalRpc.verifyServerHostname,
      },
    },
    ...(acl.isEnabled && {
      acl: {
        enabled: true,
        default_policy: acl.defaultPolicy,
        down_policy: acl.downPolicy,
        enable_key_list_policy: acl.enableKeyListPolicy,
        ...(acl.servicesConfigureEnvoy && { enable_service_envoy_overrides: true }),
        tokens: { agent: await newAgentToken(config.datacenter, partition, node, collaborators) },
      },
    }),
  };
}

export interface WelcomeCollaborators extends SettingsCollaborators {
  /** The server hands these of its own tokens on. */
  readonly secretOf: (name: 'dns' | 'replication') => string;
}

/** What a server tells a machine that it has admitted. For the first server of a datacenter, `token` is the replication token. */
export async function welcomeOf(
  config: AgentConfig,
  { invitation: { role, newDatacenter }, token }: { readonly invitation: Invitation; readonly token: string },
  { view, membership, secretOf }: WelcomeCollaborators,
): Promise<EnrolmentConfiguration> {
  const { primaryDatacenter } = config;
  const datacenter = newDatacenter ?? config.datacenter;
  const replicates = role === 'server' && datacenter !== primaryDatacenter;
  const ca = clusterCaIn(view.tables)!;
  const welcome: Welcome = {
    ...{ role, datacenter, primaryDatacenter, domain: config.keys.domain, serverPort: config.serverRpc.port },
    servers: newDatacenter ? [] : await gossipAddresses(datacenter, membership),
    primaryServers: replicates ? await gossipAddresses(primaryDatacenter, membership, 'wan') : [],
    gossipKey: await gossipKey(config, membership),
    agentToken: newDatacenter ? '' : token,
    dnsToken: secretOf('dns'),
    replicationToken: newDatacenter ? token : replicates ? secretOf('replication') : '',
    ...(role === 'server' && { ca }),
  };
  // The agent gets its certificate when it starts.
  const certificate = { certificate: '', roots: [], authorities: trustedCertificates(ca), verifyServerHostname: true };
  return { certificate, settings: JSON.stringify(welcome) };
}

/** The one in use: after a rotation it is not the one of the configuration. '' without encryption. */
async function gossipKey({ gossip }: AgentConfig, membership: Pick<MembershipApi, 'keyring'>): Promise<string> {
  if (gossip.encrypt === '') return '';
  const pools = await membership.keyring('list', '');
  const [primary] = Object.keys(pools.find(({ pool }) => pool === 'lan')?.primaryKeys ?? {});
  return primary ?? gossip.encrypt;
}

async function gossipAddresses(datacenter: string, membership: Pick<MembershipApi, 'members'>, pool: Pool = 'lan') {
  const members = await membership.members(pool);
  return members
    .filter((member) => member.status === 'alive' && serverOf(member)?.datacenter === datacenter)
    .map(({ address, port }) => joinHostPort(address, port));
}

/** It may register the node, its services and checks. */
async function newAgentToken(
  datacenter: string,
  partition: string,
  node: string,
  { view, state, clock, random }: SettingsCollaborators,
): Promise<string> {
  const given = {
    Description: `Auto Config Token for Node "${node}"`,
    Local: true,
    NodeIdentities: [{ NodeName: node, Datacenter: datacenter }],
  };
  const context = { accessor: random.uuid(), secret: random.uuid(), nowMs: clock.wallMs(), tenant: tenant(partition) };
  const token = newToken(view.tables, given, context);
  const command = encodeCommand({ type: 'entry-set', ...tokenEntry(token), cas: 0 });
  const result = await state.propose(command, serverSecret(view.tables) ?? '', ownChange(node, 'auto_config'));
  if (result.kind !== 'applied')
    throw new Error(`no token for the agent: ${result.kind === 'noLeader' ? 'No cluster leader' : result.reason}`);
  return token.SecretID;
}
