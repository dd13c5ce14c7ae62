import type { Tenancy } from '@tribune/agent-client/tenancy';
import type { AnswerOf, HttpApi, OperationName } from '@tribune/http-api';
import {
  anything,
  bool,
  list,
  omitEmpty,
  optional,
  preset,
  record,
  settings,
  text,
  uint64,
} from '@tribune/http-api/type';

/** The objects of `/v1/acl`, and how Consul's client prints them. Go's API leaves out or nulls what is empty. */
type List<T> = readonly T[] | null;

export interface Link {
  readonly ID?: string;
  readonly Name?: string;
}

export interface ServiceIdentity {
  readonly ServiceName: string;
  readonly Datacenters?: List<string>;
}

export interface NodeIdentity {
  readonly NodeName: string;
  readonly Datacenter: string;
}

/** Go's client prints `Name`, and agents `name`. */
export interface TemplateVariables {
  readonly Name?: string;
  readonly name?: string;
}

export interface TemplatedPolicy {
  readonly TemplateName: string;
  readonly TemplateVariables?: TemplateVariables | null;
  readonly Datacenters?: List<string>;
}

/** What tokens and roles get their permissions from. */
export interface Grants {
  readonly Policies?: List<Link>;
  readonly Roles?: List<Link>;
  readonly ServiceIdentities?: List<ServiceIdentity>;
  readonly NodeIdentities?: List<NodeIdentity>;
  readonly TemplatedPolicies?: List<TemplatedPolicy>;
}

/** It chooses the namespace of the tokens that an auth method creates. */
export interface NamespaceRule {
  readonly Selector?: string;
  readonly BindNamespace?: string;
}

type Answer<Name extends OperationName> = AnswerOf<HttpApi[Name]>;
export type Policy = Answer<'GET /v1/acl/policy/{id}'> & Tenancy;
export type Role = Omit<Answer<'GET /v1/acl/role/{id}'>, keyof Grants> & Grants & Tenancy;
export type Token = Omit<Answer<'GET /v1/acl/token/{accessor}'>, keyof Grants> &
  Grants &
  Tenancy & { readonly AuthMethodNamespace?: string };
export type AuthMethod = Omit<Answer<'GET /v1/acl/auth-method/{name}'>, 'NamespaceRules'> &
  Tenancy & { readonly NamespaceRules?: List<NamespaceRule> };
export type BindingRule = Omit<Answer<'GET /v1/acl/binding-rule/{id}'>, 'BindVars'> &
  Tenancy & { readonly BindVars?: TemplateVariables | null };

/** The interpretation of a member is the agent's affair. */
const any = omitEmpty(anything);
const word = omitEmpty(text);
const INDEXES = { CreateIndex: uint64, ModifyIndex: uint64 };
const TENANCY = { Namespace: word, Partition: word };

const links = omitEmpty(list(record('Link', { ID: text, Name: text })));
const variables = optional(record('ACLTemplatedPolicyVariables', { Name: text }));
const datacenters = omitEmpty(list(text));
const IDENTITIES = {
  ServiceIdentities: omitEmpty(list(record('ACLServiceIdentity', { ServiceName: text, Datacenters: datacenters }))),
  NodeIdentities: omitEmpty(list(record('ACLNodeIdentity', { NodeName: text, Datacenter: text }))),
  TemplatedPolicies: omitEmpty(
    list(record('ACLTemplatedPolicy', { TemplateName: text, TemplateVariables: variables, Datacenters: datacenters })),
  ),
};

const POLICY_ENTRY = { Datacenters: list(text), Hash: anything, ...INDEXES, ...TENANCY };
const NAMED = { ID: text, Name: text, Description: text };

export const POLICY = record('ACLPolicy', { ...NAMED, Rules: text, ...POLICY_ENTRY });
/** A row of the list, which has no rules. */
export const LISTED_POLICY = record('ACLPolicyListEntry', { ...NAMED, ...POLICY_ENTRY });

export const ROLE = record('ACLRole', {
  ...NAMED,
  Policies: links,
  ...IDENTITIES,
  Hash: anything,
  ...INDEXES,
  ...TENANCY,
});

const TOKEN_MEMBERS = {
  AccessorID: text,
  SecretID: text,
  Description: text,
  Policies: links,
  Roles: links,
  ...IDENTITIES,
  Local: bool,
  AuthMethod: word,
  ExpirationTTL: any,
  ExpirationTime: word,
  CreateTime: preset(text, '0001-01-01T00:00:00Z'),
};
const token = {
  ...INDEXES,
  Name: word,
  ...TOKEN_MEMBERS,
  Hash: any,
  ...TENANCY,
  AuthMethodNamespace: word,
};

export const TOKEN = record('ACLToken', token);

/** Not in Consul: only in answers that were asked for it. */
const uses = { LastUse: any, UnusedSince: word };

export const LISTED_TOKEN = record('ACLTokenListEntry', {
  Name: word,
  ...INDEXES,
  ...TOKEN_MEMBERS,
  Hash: anything,
  ...TENANCY,
  AuthMethodNamespace: word,
  ...uses,
});

export const EXPANDED_TOKEN = record('ACLTokenExpanded', {
  ExpandedPolicies: list(POLICY),
  ExpandedRoles: list(ROLE),
  NamespaceDefaultPolicyIDs: anything,
  NamespaceDefaultRoleIDs: anything,
  AgentACLDefaultPolicy: text,
  AgentACLDownPolicy: text,
  ResolvedByAgent: text,
  ...token,
});

const METHOD_MEMBERS = {
  MaxTokenTTL: any,
  Name: text,
  Type: text,
  DisplayName: word,
  Description: word,
  TokenLocality: word,
};

export const AUTH_METHOD = record('ACLAuthMethod', {
  ...METHOD_MEMBERS,
  Config: settings,
  ...INDEXES,
  NamespaceRules: any,
  ...TENANCY,
  TokenNameFormat: word,
});

export const LISTED_AUTH_METHOD = record('ACLAuthMethodListEntry', { ...METHOD_MEMBERS, ...INDEXES, ...TENANCY });

export const BINDING_RULE = record('ACLBindingRule', {
  ID: text,
  Description: text,
  AuthMethod: text,
  Selector: text,
  BindType: text,
  BindName: text,
  BindVars: variables,
  ...INDEXES,
  ...TENANCY,
});

export const TEMPLATE = record('ACLTemplatedPolicyResponse', {
  TemplateName: text,
  Schema: text,
  Template: text,
  Description: text,
});
