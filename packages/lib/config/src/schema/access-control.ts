import { bool, choice, duration, objects, onlyFalse, opaque, optionalBool, secret, text } from './kinds';
import { group, ignored, reloadable, retired } from './field';
import { ENTERPRISE, GONE } from './unsupported-fields';
import type { GivenAgent } from './agent-fields';
import { byMember, united } from './unite';

const lacking = (why: string) => ignored(onlyFalse(why), `${why}, so an agent does not start if it is true`);

/** Access control lists, with the names that the keys had before Consul 1.4 and 1.11. */
export const accessControlFields = {
  acl: group({
    enabled: bool(false),
    default_policy: choice('allow', ['allow', 'deny']),
    down_policy: choice('extend-cache', ['allow', 'deny', 'extend-cache', 'async-cache']),
    enable_key_list_policy: bool(false),
    enable_service_envoy_overrides: bool(false),
    enable_token_persistence: optionalBool(),
    enable_token_replication: bool(false),
    token_ttl: duration('30s'),
    policy_ttl: duration('30s'),
    role_ttl: duration('0s'),
    tokens: group({
      initial_management: secret(),
      agent: reloadable(secret()),
      agent_recovery: reloadable(secret()),
      default: reloadable(secret()),
      dns: reloadable(secret()),
      config_file_service_registration: reloadable(secret()),
      replication: reloadable(secret()),
      managed_service_provider: ignored(objects(), ENTERPRISE),
      master: retired(secret(), 'acl.tokens.initial_management'),
      agent_master: retired(secret(), 'acl.tokens.agent_recovery'),
    }),
    token_files: group({
      agent: text(''),
      agent_recovery: text(''),
      default: text(''),
      dns: text(''),
      config_file_service_registration: text(''),
      replication: text(''),
    }),
    msp_disable_bootstrap: lacking('the bootstrap of ACLs cannot be disabled'),
    disabled_ttl: ignored(opaque(), GONE),
  }),
  /** As in Consul Enterprise. */
  audit: group({
    enabled: bool(false),
    sink: united(byMember),
    rpc_enabled: lacking('calls between agents are not in the audit log'),
  }),
  acl_datacenter: retired(text(''), 'primary_datacenter'),
  acl_default_policy: retired(choice('allow', ['allow', 'deny']), 'acl.default_policy'),
  acl_down_policy: retired(choice('extend-cache', ['allow', 'deny', 'extend-cache', 'async-cache']), 'acl.down_policy'),
  acl_ttl: retired(duration('30s'), 'acl.token_ttl'),
  acl_enable_key_list_policy: retired(bool(false), 'acl.enable_key_list_policy'),
  acl_token: retired(secret(), 'acl.tokens.default'),
  acl_agent_token: retired(secret(), 'acl.tokens.agent'),
  acl_agent_master_token: retired(secret(), 'acl.tokens.agent_recovery'),
  acl_master_token: retired(secret(), 'acl.tokens.initial_management'),
  acl_replication_token: retired(secret(), 'acl.tokens.replication'),
  enable_acl_replication: retired(bool(false), 'acl.enable_token_replication'),
  acl_disabled_ttl: ignored(opaque(), GONE),
  acl_enforce_version_8: ignored(opaque(), 'it has had no effect since Consul 1.4 and should be removed'),
};

/**
 * Gives the values of older keys to the present ones, unless the same source has those too. This is done for each source, so
 * that a later file overrules an earlier one in whichever form it is written.
 */
export function withPresentAclKeys(given: GivenAgent): GivenAgent {
  const { acl = {}, acl_datacenter: datacenter, acl_replication_token: replication } = given;
  const { tokens = {} } = acl;
  return {
    ...given,
    ...defined({ primary_datacenter: given.primary_datacenter ?? datacenter }),
    acl: {
      ...acl,
      ...defined({
        // As in Consul, these two switch something on.
        enabled: datacenter === undefined ? acl.enabled : true,
        enable_token_replication:
          replication === undefined ? (acl.enable_token_replication ?? given.enable_acl_replication) : true,
        default_policy: acl.default_policy ?? given.acl_default_policy,
        down_policy: acl.down_policy ?? given.acl_down_policy,
        token_ttl: acl.token_ttl ?? given.acl_ttl,
        enable_key_list_policy: acl.enable_key_list_policy ?? given.acl_enable_key_list_policy,
      }),
      tokens: {
        ...tokens,
        ...defined({
          initial_management: tokens.initial_management ?? tokens.master ?? given.acl_master_token,
          agent_recovery: tokens.agent_recovery ?? tokens.agent_master ?? given.acl_agent_master_token,
          agent: tokens.agent ?? given.acl_agent_token,
          default: tokens.default ?? given.acl_token,
          replication: tokens.replication ?? replication,
        }),
      },
    },
  };
}

/** Without the keys that have no value: they would hide those of earlier sources. */
const defined = <T extends object>(values: T): Partial<T> =>
  Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined)) as Partial<T>;
