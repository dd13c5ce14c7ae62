import type { AccessControlConfig } from '../agent-config';
import type { DecodedAgent } from '../schema/agent-fields';

export function buildAccessControl({ acl }: DecodedAgent): AccessControlConfig {
  const { tokens } = acl;
  return {
    isEnabled: acl.enabled,
    defaultPolicy: acl.default_policy.toLowerCase() as AccessControlConfig['defaultPolicy'],
    downPolicy: acl.down_policy.toLowerCase() as AccessControlConfig['downPolicy'],
    enableKeyListPolicy: acl.enable_key_list_policy,
    servicesConfigureEnvoy: acl.enable_service_envoy_overrides,
    tokenTtlMs: acl.token_ttl,
    policyTtlMs: acl.policy_ttl,
    roleTtlMs: acl.role_ttl,
    persistTokens: acl.enable_token_persistence ?? true,
    replicateTokens: acl.enable_token_replication,
    initialManagementToken: tokens.initial_management,
    tokens: {
      default: tokens.default,
      agent: tokens.agent,
      agent_recovery: tokens.agent_recovery,
      replication: tokens.replication,
      config_file_service_registration: tokens.config_file_service_registration,
      dns: tokens.dns,
    },
  };
}
