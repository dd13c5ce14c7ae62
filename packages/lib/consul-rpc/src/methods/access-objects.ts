import { builtinPolicy } from '@tribune/acl';
import { flag, list, text } from '@tribune/consul-data/forms';
import type { Question } from '../http/server-api';
import {
  aclAuthMethod,
  aclAuthMethodDeleteRequest,
  aclAuthMethodGetRequest,
  aclAuthMethodListRequest,
  aclAuthMethodListResponse,
  aclAuthMethodResponse,
  aclAuthMethodSetRequest,
  aclAuthorizationResponse,
  aclBindingRule,
  aclBindingRuleDeleteRequest,
  aclBindingRuleGetRequest,
  aclBindingRuleListRequest,
  aclBindingRuleListResponse,
  aclBindingRuleResponse,
  aclBindingRuleSetRequest,
  aclInitialTokenBootstrapRequest,
  aclLoginRequest,
  aclLogoutRequest,
  aclPolicy,
  aclPolicyDeleteRequest,
  aclPolicyGetRequest,
  aclPolicyListRequest,
  aclPolicyListResponse,
  aclPolicyResponse,
  aclPolicySetRequest,
  aclReplicationStatus,
  aclRole,
  aclRoleDeleteRequest,
  aclRoleGetRequest,
  aclRoleListRequest,
  aclRoleListResponse,
  aclRoleResponse,
  aclRoleSetRequest,
  aclToken,
  aclTokenDeleteRequest,
  aclTokenListRequest,
  aclTokenListResponse,
  aclTokenSetRequest,
  remoteACLAuthorizationRequest,
} from '../structures/access';
import { dcSpecificRequest } from '../structures/catalog';
import { read, write, type Methods } from './method';

type Kind = 'auth-method' | 'binding-rule' | 'policy' | 'role' | 'token';

/** An object with an id is changed, one without is created. */
const put = (kind: Kind, id: string, body: unknown): Question => ({
  ...{ method: 'PUT', body },
  path: id === '' ? ['acl', kind] : ['acl', kind, id],
});
const remove = (kind: Kind, id: string): Question => ({
  method: 'DELETE',
  path: ['acl', kind, id],
  mustExist: true,
  notFound: `${kind.replace('-', ' ')} does not exist: ACL not found`,
});
/** By id, or by name where that is given instead. */
const one = (kind: 'policy' | 'role', id: string, name: string): Question => ({
  path: id === '' && name !== '' ? ['acl', kind, 'name', name] : ['acl', kind, id],
});
const deleted = (): string => '';
const isDeleted = (): boolean => true;

const tokens: Methods = {
  'ACL.TokenSet': write(aclTokenSetRequest, aclToken, ({ ACLToken: token, Create }) =>
    put('token', Create ? '' : token.AccessorID, token),
  ),
  'ACL.TokenClone': write(aclTokenSetRequest, aclToken, ({ ACLToken: { AccessorID, Description } }) => ({
    ...{ method: 'PUT', path: ['acl', 'token', AccessorID, 'clone'], body: { Description } },
  })),
  'ACL.TokenDelete': write(aclTokenDeleteRequest, text, ({ TokenID }) => remove('token', TokenID), deleted),
  'ACL.TokenList': read(
    aclTokenListRequest,
    aclTokenListResponse,
    ({ Policy, Role, AuthMethod, ServiceName }) => ({
      path: ['acl', 'tokens'],
      query: { policy: Policy, role: Role, authmethod: AuthMethod, servicename: ServiceName },
    }),
    (found: readonly { readonly Local: boolean }[], { IncludeLocal, IncludeGlobal }) => ({
      Tokens: found.filter(({ Local }) => (Local ? IncludeLocal : IncludeGlobal)),
    }),
  ),
  'ACL.BootstrapTokens': write(aclInitialTokenBootstrapRequest, aclToken, ({ BootstrapSecret }) => ({
    ...{ method: 'PUT', path: ['acl', 'bootstrap'] },
    body: { BootstrapSecret },
  })),
  'ACL.Login': write(aclLoginRequest, aclToken, ({ Auth }) => ({ method: 'POST', path: ['acl', 'login'], body: Auth })),
  'ACL.Logout': write(aclLogoutRequest, flag, () => ({ method: 'POST', path: ['acl', 'logout'] }), isDeleted),
  'ACL.Authorize': write(remoteACLAuthorizationRequest, list(aclAuthorizationResponse), ({ Requests }) => ({
    ...{ method: 'POST', path: ['internal', 'acl', 'authorize'], body: Requests },
  })),
  'ACL.ReplicationStatus': write(dcSpecificRequest, aclReplicationStatus, () => ({ path: ['acl', 'replication'] })),
};

interface Identified {
  readonly ID: string;
}

/**
 * Servers of another datacenter read a stale list to copy what has changed. They refuse rules for the built-in policies that are not word
 * for word those of their own version, and then copy nothing at all.
 */
const forCopy = (policy: Identified): object => (builtinPolicy(policy.ID) ? { ...policy, ModifyIndex: 0 } : policy);

const rights: Methods = {
  'ACL.PolicySet': write(aclPolicySetRequest, aclPolicy, ({ Policy }) => put('policy', Policy.ID, Policy)),
  'ACL.PolicyDelete': write(aclPolicyDeleteRequest, text, ({ PolicyID }) => remove('policy', PolicyID), deleted),
  'ACL.PolicyRead': read(
    aclPolicyGetRequest,
    aclPolicyResponse,
    ({ PolicyID, PolicyName }) => one('policy', PolicyID, PolicyName),
    (found) => ({ Policy: found }),
  ),
  'ACL.PolicyList': read(
    aclPolicyListRequest,
    aclPolicyListResponse,
    () => ({ path: ['acl', 'policies'] }),
    (found: readonly Identified[], { AllowStale }) => ({ Policies: AllowStale ? found.map(forCopy) : found }),
  ),
  'ACL.RoleSet': write(aclRoleSetRequest, aclRole, ({ Role }) => put('role', Role.ID, Role)),
  'ACL.RoleDelete': write(aclRoleDeleteRequest, text, ({ RoleID }) => remove('role', RoleID), deleted),
  'ACL.RoleRead': read(
    aclRoleGetRequest,
    aclRoleResponse,
    ({ RoleID, RoleName }) => one('role', RoleID, RoleName),
    (found) => ({ Role: found }),
  ),
  'ACL.RoleList': read(
    aclRoleListRequest,
    aclRoleListResponse,
    ({ Policy }) => ({ path: ['acl', 'roles'], query: { policy: Policy } }),
    (found) => ({ Roles: found }),
  ),
};

const logins: Methods = {
  'ACL.BindingRuleSet': write(aclBindingRuleSetRequest, aclBindingRule, ({ BindingRule }) =>
    put('binding-rule', BindingRule.ID, BindingRule),
  ),
  'ACL.BindingRuleDelete': write(
    aclBindingRuleDeleteRequest,
    flag,
    ({ BindingRuleID }) => remove('binding-rule', BindingRuleID),
    isDeleted,
  ),
  'ACL.BindingRuleRead': read(
    aclBindingRuleGetRequest,
    aclBindingRuleResponse,
    ({ BindingRuleID }) => ({ path: ['acl', 'binding-rule', BindingRuleID] }),
    (found) => ({ BindingRule: found }),
  ),
  'ACL.BindingRuleList': read(
    aclBindingRuleListRequest,
    aclBindingRuleListResponse,
    ({ AuthMethod }) => ({ path: ['acl', 'binding-rules'], query: { authmethod: AuthMethod } }),
    (found) => ({ BindingRules: found }),
  ),
  'ACL.AuthMethodSet': write(aclAuthMethodSetRequest, aclAuthMethod, ({ AuthMethod }) =>
    put('auth-method', '', AuthMethod),
  ),
  'ACL.AuthMethodDelete': write(
    aclAuthMethodDeleteRequest,
    flag,
    ({ AuthMethodName }) => remove('auth-method', AuthMethodName),
    isDeleted,
  ),
  'ACL.AuthMethodRead': read(
    aclAuthMethodGetRequest,
    aclAuthMethodResponse,
    ({ AuthMethodName }) => ({ path: ['acl', 'auth-method', AuthMethodName] }),
    (found) => ({ AuthMethod: found }),
  ),
  'ACL.AuthMethodList': read(
    aclAuthMethodListRequest,
    aclAuthMethodListResponse,
    () => ({ path: ['acl', 'auth-methods'] }),
    (found) => ({ AuthMethods: found }),
  ),
};

/** Administration of access control through an agent. */
export const accessObjectMethods: Methods = { ...tokens, ...rights, ...logins };
