import {
  formOf,
  membersOf,
  duration,
  flag,
  flags,
  integers,
  list,
  optional,
  structure,
  text,
  texts,
  time,
} from '@tribune/consul-data/forms';
import * as api from '@tribune/http-api';
import { META, READ } from './read-options';

/** Consul's structures for access control. Records have the members that the HTTP API describes. */

export const aclTokenGetRequest = structure({
  ...texts('TokenID', 'TokenIDType', 'Datacenter'),
  Expanded: flag,
  ...READ,
});

export const aclToken = structure({ ...membersOf(api.tokenRecord), ExpirationTTL: duration });

export const aclPolicy = formOf(api.policyRecord);

export const aclRole = formOf(api.roleRecord);

export const aclTokenResponse = structure({
  ...texts('SourceDatacenter', 'AgentACLDefaultPolicy', 'AgentACLDownPolicy', 'ResolvedByAgent'),
  Redacted: flag,
  Token: optional(aclToken),
  ExpandedPolicies: list(optional(aclPolicy)),
  ExpandedRoles: list(optional(aclRole)),
  NamespaceDefaultPolicyIDs: list(text),
  NamespaceDefaultRoleIDs: list(text),
  ...META,
});

export const aclPolicyBatchGetRequest = structure({ Datacenter: text, PolicyIDs: list(text), ...READ });

export const aclPolicyBatchResponse = structure({ Policies: list(optional(aclPolicy)), ...META });

export const aclRoleBatchGetRequest = structure({ Datacenter: text, RoleIDs: list(text), ...READ });

export const aclRoleBatchResponse = structure({ Roles: list(optional(aclRole)), ...META });

export const aclTokenSetRequest = structure({ ...texts('Datacenter', 'Token'), Create: flag, ACLToken: aclToken });

export const aclTokenDeleteRequest = structure({ ...texts('TokenID', 'Datacenter', 'Token') });

export const aclTokenListRequest = structure({
  ...flags('IncludeLocal', 'IncludeGlobal'),
  ...texts('Policy', 'Role', 'AuthMethod', 'ServiceName', 'Datacenter'),
  ...READ,
});

export const aclTokenListStub = formOf(api.tokenRecord);

export const aclTokenListResponse = structure({ Tokens: list(optional(aclTokenListStub)), ...META });

export const aclTokenBatchGetRequest = structure({ Datacenter: text, AccessorIDs: list(text), ...READ });

export const aclTokenBatchResponse = structure({
  ...flags('Redacted', 'Removed'),
  Tokens: list(optional(aclToken)),
  ...META,
});

export const aclPolicyGetRequest = structure({ ...texts('PolicyID', 'PolicyName', 'Datacenter'), ...READ });

export const aclPolicyResponse = structure({ Policy: optional(aclPolicy), ...META });

export const aclPolicySetRequest = structure({ ...texts('Datacenter', 'Token'), Policy: aclPolicy });

export const aclPolicyDeleteRequest = structure({ ...texts('PolicyID', 'Datacenter', 'Token') });

export const aclPolicyListRequest = structure({ Datacenter: text, ...READ });

export const aclPolicyListStub = formOf(api.policySummaryRecord);

export const aclPolicyListResponse = structure({ Policies: list(optional(aclPolicyListStub)), ...META });

export const aclRoleGetRequest = structure({ ...texts('RoleID', 'RoleName', 'Datacenter'), ...READ });

export const aclRoleResponse = structure({ Role: optional(aclRole), ...META });

export const aclRoleSetRequest = structure({ ...texts('Datacenter', 'Token'), Role: aclRole });

export const aclRoleDeleteRequest = structure({ ...texts('RoleID', 'Datacenter', 'Token') });

export const aclRoleListRequest = structure({ ...texts('Policy', 'Datacenter'), ...READ });

export const aclRoleListResponse = structure({ Roles: list(optional(aclRole)), ...META });

export const aclBindingRuleGetRequest = structure({ ...texts('BindingRuleID', 'Datacenter'), ...READ });

export const aclBindingRule = formOf(api.bindingRuleRecord);

export const aclBindingRuleResponse = structure({ BindingRule: optional(aclBindingRule), ...META });

export const aclBindingRuleSetRequest = structure({ ...texts('Datacenter', 'Token'), BindingRule: aclBindingRule });

export const aclBindingRuleDeleteRequest = structure({ ...texts('BindingRuleID', 'Datacenter', 'Token') });

export const aclBindingRuleListRequest = structure({ ...texts('AuthMethod', 'Datacenter'), ...READ });

export const aclBindingRuleListResponse = structure({ BindingRules: list(optional(aclBindingRule)), ...META });

export const aclAuthMethodGetRequest = structure({ ...texts('AuthMethodName', 'Datacenter'), ...READ });

export const aclAuthMethod = formOf(api.authMethodRecord);

export const aclAuthMethodResponse = structure({ AuthMethod: optional(aclAuthMethod), ...META });

export const aclAuthMethodSetRequest = structure({ ...texts('Datacenter', 'Token'), AuthMethod: aclAuthMethod });

export const aclAuthMethodDeleteRequest = structure({ ...texts('AuthMethodName', 'Datacenter', 'Token') });

export const aclAuthMethodListRequest = structure({ Datacenter: text, ...READ });

export const aclAuthMethodListStub = formOf(api.authMethodSummaryRecord);

export const aclAuthMethodListResponse = structure({ AuthMethods: list(optional(aclAuthMethodListStub)), ...META });

export const aclLoginParams = formOf(api.loginRequest);

export const aclLoginRequest = structure({ ...texts('Datacenter', 'Token'), Auth: optional(aclLoginParams) });

export const aclLogoutRequest = structure({ ...texts('Datacenter', 'Token') });

export const remoteACLAuthorizationRequest = structure({
  Datacenter: text,
  Requests: formOf(api.authorizationRequests),
  ...READ,
});

export const aclAuthorizationResponse = structure({ ...texts('Resource', 'Segment', 'Access'), Allow: flag });

export const aclReplicationStatus = structure({
  ...flags('Enabled', 'Running'),
  ...texts('SourceDatacenter', 'ReplicationType', 'LastErrorMessage'),
  ...integers('ReplicatedIndex', 'ReplicatedRoleIndex', 'ReplicatedTokenIndex'),
  LastSuccess: time,
  LastError: time,
});

export const aclInitialTokenBootstrapRequest = structure({ ...texts('BootstrapSecret', 'Datacenter'), ...READ });
