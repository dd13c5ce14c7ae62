/**
 * What agents of Consul can ask servers for, by the names of Consul: those that a rate limit (kind `rate-limit`) can leave out.
 * Endpoints with the names of their methods.
 */
const ENDPOINTS = {
  ACL: `
    AuthMethodDelete AuthMethodList AuthMethodRead AuthMethodSet Authorize BindingRuleDelete BindingRuleList
    BindingRuleRead BindingRuleSet BootstrapTokens Login Logout PolicyBatchRead PolicyDelete PolicyList PolicyRead
    PolicyResolve PolicySet ReplicationStatus RoleBatchRead RoleDelete RoleList RoleRead RoleResolve RoleSet
    TokenBatchRead TokenClone TokenDelete TokenList TokenRead TokenSet
  `,
  AutoConfig: 'InitialConfiguration',
  AutoEncrypt: 'Sign',
  Catalog: `
    Deregister GatewayServices ListDatacenters ListNodes ListServices NodeServiceList NodeServices Register
    ServiceList ServiceNodes VirtualIPForService
  `,
  ConfigEntry: 'Apply Delete Get List ListAll ResolveServiceConfig',
  ConnectCA: 'ConfigurationGet ConfigurationSet Roots Sign SignIntermediate',
  Coordinate: 'ListDatacenters ListNodes Node Update',
  DiscoveryChain: 'Get',
  FederationState: 'Apply Get List ListMeshGateways',
  Health: 'ChecksInState NodeChecks ServiceChecks ServiceNodes',
  Intention: 'Apply Check Get List Match',
  Internal: `
    AssignManualServiceVIPs CatalogOverview EventFire ExportedPeeredServices ExportedServicesForPeer
    GatewayIntentions GatewayServiceDump IntentionUpstreams IntentionUpstreamsDestination KeyringOperation
    NodeDump NodeInfo PeeredUpstreams ServiceDump ServiceGateways ServiceTopology
  `,
  KVS: 'Apply Get List ListKeys',
  Operator: `
    AutopilotGetConfiguration AutopilotSetConfiguration AutopilotState RaftGetConfiguration
    RaftRemovePeerByAddress RaftRemovePeerByID ServerHealth Usage
  `,
  PreparedQuery: 'Apply Execute ExecuteRemote Explain Get List',
  Session: 'Apply Get List NodeSessions Renew',
  Status: 'Leader Peers Ping',
  Txn: 'Apply Read',
};

export const RPC_METHODS: readonly string[] = Object.entries(ENDPOINTS).flatMap(([endpoint, methods]) =>
  (methods.match(/\w+/g) ?? []).map((method) => `${endpoint}.${method}`),
);
