import { loadConfig, parseFlags, type AgentConfig } from '@tribune/config';

type Shown = Readonly<Record<string, unknown>>;

/** What `/v1/agent/self` of either program says about the agent's configuration. */
export interface ShownConfig {
  readonly Config: { readonly Datacenter: string; readonly PrimaryDatacenter?: string; readonly NodeName: string };
  readonly DebugConfig: Shown | null;
}

/**
 * Returns a server's configuration with those settings of another agent that decide the responses to reads. It has none of that
 * agent's addresses, recursors, files or secrets.
 */
export function configLike({ Config, DebugConfig }: ShownConfig, directory: string): AgentConfig {
  const shown = DebugConfig ?? {};
  // Before Consul 1.11, the ACL settings were not in a group.
  const acl = { ...shown, ...(shown['ACLResolverSettings'] as Shown | undefined) };
  const settings = {
    server: true,
    data_dir: directory,
    bind_addr: '127.0.0.1',
    node_name: Config.NodeName,
    datacenter: Config.Datacenter,
    primary_datacenter: Config.PrimaryDatacenter || undefined,
    acl: {
      enabled: acl['ACLsEnabled'],
      default_policy: acl['ACLDefaultPolicy'],
      enable_key_list_policy: acl['ACLEnableKeyListPolicy'],
    },
    connect: { enabled: shown['ConnectEnabled'] },
    default_intention_policy: shown['DefaultIntentionPolicy'] || undefined,
    http_config: { block_endpoints: shown['HTTPBlockEndpoints'] },
    domain: shown['DNSDomain'],
    alt_domain: shown['DNSAltDomain'],
    dns_config: {
      a_record_limit: shown['DNSARecordLimit'],
      enable_additional_node_meta_txt: shown['DNSNodeMetaTXT'],
      node_ttl: shown['DNSNodeTTL'],
      only_passing: shown['DNSOnlyPassing'],
      service_ttl: shown['DNSServiceTTL'],
    },
  };
  return loadConfig(parseFlags([]), undefined, JSON.stringify(settings));
}
