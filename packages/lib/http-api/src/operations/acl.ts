import { schema, type JsonSchema } from '../description/json-schema';
import { json, operations } from '../description/operation';
import { flag, parameter, READ, required, UNCHANGED } from '../description/parameters';
import {
  firstTokenRecord,
  givenPolicy,
  givenRole,
  givenToken,
  policyRecord,
  policySummaryRecord,
  roleRecord,
  templateVariables,
  tokenRecord,
} from '../records/acl';
import { aclModeRequest, authorizationRequests, bootstrapRequest, denialReports } from '../requests/acl';

const token = tokenRecord.printedSchema();
const denial = schema.object(
  {
    AccessorID: schema.string,
    Description: schema.described('Of the token', schema.string),
    Time: schema.described('Of the latest such request', schema.time),
    Effect: schema.described('A filtered request succeeds without some rows', schema.oneOf('denied', 'filtered')),
    Resource: schema.string,
    Permission: schema.string,
  },
  {
    Name: schema.described('Absent if the caller may not read the object', schema.string),
    Rule: schema.described("What would allow it in one of the token's policies. Absent with `Name`", schema.string),
    DeniedBy: schema.described('The policy whose `deny` rule decides', schema.string),
  },
);
/** With `?last-use` or `?unused-for`. */
const uses = {
  LastUse: schema.described(
    'Exact to the hour; null if none is known',
    schema.nullable(schema.object({ Time: schema.time, Node: schema.string, Address: schema.string })),
  ),
  UnusedSince: schema.described('No use after this time is known; absent if uses are not known yet', schema.time),
};
const usedToken = schema.extended(token, uses);
const LAST_USE = parameter('last-use', 'With the time and place of the last use in this datacenter', flag);
const role = roleRecord.printedSchema();
const policy = policyRecord.printedSchema();
const ids = schema.nullable(schema.list(schema.string));
/** With `?expanded`. */
const expandedToken = schema.extended(token, {
  ...uses,
  ExpandedPolicies: schema.nullable(schema.list(policy)),
  ExpandedRoles: schema.nullable(schema.list(role)),
  NamespaceDefaultPolicyIDs: ids,
  NamespaceDefaultRoleIDs: ids,
  OwnPolicyIDs: schema.described(
    'With tenancy: the expanded policies that are not defaults of the namespace',
    schema.list(schema.string),
  ),
  AgentACLDefaultPolicy: schema.string,
  AgentACLDownPolicy: schema.string,
  ResolvedByAgent: schema.string,
});
const template = schema.titled(
  'AclTemplatedPolicy',
  schema.object({
    TemplateName: schema.string,
    Schema: schema.string,
    Template: schema.string,
    Description: schema.string,
  }),
);

const mode = schema.extended(
  schema.object({ Mode: schema.described('`disabled`, `allow` or `deny`; empty until one is stored', schema.string) }),
  { WeakenedFrom: schema.described('The former mode, while all servers still enforce it', schema.string) },
);

const one = <T>(summary: string, of: JsonSchema<T>) =>
  ({ summary, needs: ['acl:read'], query: READ, answer: json(of) }) as const;
const deletion = (summary: string) =>
  ({ summary, needs: ['acl:write'], query: [UNCHANGED], answer: json(schema.boolean) }) as const;

const COMMON = { limitedAs: 'ACL' } as const;

export const acl = operations(COMMON, {
  'GET /v1/acl/bootstrap': {
    shared: 'access',
    summary: 'Whether ACLs can be bootstrapped',
    answer: json(schema.object({ Allowed: schema.boolean })),
  },
  'PUT /v1/acl/bootstrap': {
    acceptsDefaultTenant: true,
    shared: 'access',
    summary: 'Creates the bootstrap token, which may do everything. It needs no token, and works once',
    body: json(bootstrapRequest.schema()),
    answer: json(firstTokenRecord.printedSchema()),
  },
  'GET /v1/acl/mode': {
    summary: 'The ACL mode that the cluster has stored, and that every server enforces',
    tenancy: 'none',
    needs: ['acl:read'],
    query: READ,
    answer: json(mode),
  },
  'PUT /v1/acl/mode': {
    summary: 'Weakens the ACL mode, so that servers can be restarted with a weaker configuration',
    tenancy: 'none',
    needs: ['acl:write'],
    body: json(aclModeRequest.schema()),
    answer: json(mode),
  },
  'GET /v1/acl/replication': {
    acceptsDefaultTenant: true,
    summary: 'Whether tokens are replicated from another datacenter',
    query: ['dc'],
    answer: json(
      schema.object({
        Enabled: schema.boolean,
        Running: schema.boolean,
        SourceDatacenter: schema.string,
        ReplicationType: schema.string,
        ReplicatedIndex: schema.integer,
        ReplicatedRoleIndex: schema.integer,
        ReplicatedTokenIndex: schema.integer,
        LastSuccess: schema.string,
        LastError: schema.string,
        LastErrorMessage: schema.string,
      }),
    ),
  },
  'GET /v1/acl/tokens': {
    summary: 'All tokens, or those with one of the properties in the parameters',
    hasAnyNamespace: true,
    needs: ['acl:read'],
    query: [
      ...READ,
      parameter('policy', 'Only tokens with the policy that has this id'),
      parameter('role', 'Only tokens with the role that has this id'),
      parameter('authmethod', 'Only tokens from logins with this auth method'),
      parameter('authmethod-ns', 'With `authmethod`: the namespace of that auth method'),
      parameter('servicename', 'Only tokens with the identity of this service'),
      LAST_USE,
      parameter('unused-for', 'Only tokens that were not used in this datacenter for this time, such as `90d`'),
    ],
    answer: json(schema.list(usedToken)),
  },
  'PUT /v1/acl/token': {
    summary: 'Creates a token',
    needs: ['acl:write'],
    body: json(givenToken.schema()),
    answer: json(token),
  },
  'GET /v1/acl/token/self': {
    acceptsDefaultTenant: true,
    summary: 'The token of the request',
    query: [
      ...READ,
      parameter('expanded', 'With all roles and policies that apply to it'),
      parameter(
        'tenants',
        'With `expanded`: the client knows namespaces and partitions. Without it, policies have only their rules for `default`',
        flag,
      ),
    ],
    answer: json(expandedToken),
  },
  'GET /v1/acl/token/{accessor}': {
    summary: 'A token',
    needs: ['acl:read'],
    query: [...READ, parameter('expanded', 'With all roles and policies that apply to it'), LAST_USE],
    answer: json(expandedToken),
  },
  'PUT /v1/acl/token/{accessor}': {
    summary: 'Changes a token. Its secret stays',
    needs: ['acl:write'],
    query: [UNCHANGED],
    body: json(givenToken.schema()),
    answer: json(token),
  },
  'PUT /v1/acl/token/{accessor}/clone': {
    summary: 'Creates a token with the privileges of another one',
    needs: ['acl:write'],
    query: [UNCHANGED],
    body: json(givenToken.schema()),
    answer: json(token),
  },
  'DELETE /v1/acl/token/{accessor}': deletion('Deletes a token'),
  'GET /v1/acl/policies': {
    ...one('All policies, without their rules', schema.list(policySummaryRecord.printedSchema())),
    hasAnyNamespace: true,
  },
  'PUT /v1/acl/policy': {
    shared: 'access',
    summary: 'Creates a policy',
    needs: ['acl:write'],
    body: json(givenPolicy.schema()),
    answer: json(policy),
  },
  'GET /v1/acl/policy/{id}': one('A policy', policy),
  'GET /v1/acl/policy/name/{name}': one('A policy by its name', policy),
  'PUT /v1/acl/policy/{id}': {
    shared: 'access',
    summary: 'Changes a policy',
    needs: ['acl:write'],
    query: [UNCHANGED],
    body: json(givenPolicy.schema()),
    answer: json(policy),
  },
  'DELETE /v1/acl/policy/{id}': { ...deletion('Deletes a policy. Tokens and roles lose it'), shared: 'access' },
  'GET /v1/acl/roles': {
    summary: 'All roles',
    hasAnyNamespace: true,
    needs: ['acl:read'],
    query: [...READ, parameter('policy', 'Only roles with the policy that has this id')],
    answer: json(schema.list(role)),
  },
  'PUT /v1/acl/role': {
    shared: 'access',
    summary: 'Creates a role',
    needs: ['acl:write'],
    body: json(givenRole.schema()),
    answer: json(role),
  },
  'GET /v1/acl/role/{id}': one('A role', role),
  'GET /v1/acl/role/name/{name}': one('A role by its name', role),
  'PUT /v1/acl/role/{id}': {
    shared: 'access',
    summary: 'Changes a role',
    needs: ['acl:write'],
    query: [UNCHANGED],
    body: json(givenRole.schema()),
    answer: json(role),
  },
  'DELETE /v1/acl/role/{id}': { ...deletion('Deletes a role. Tokens lose it'), shared: 'access' },
  'GET /v1/acl/templated-policies': {
    summary: 'All templates for policies, by name',
    needs: ['acl:read'],
    answer: json(schema.map(template)),
  },
  'GET /v1/acl/templated-policy/name/{name}': {
    summary: 'A template for policies',
    needs: ['acl:read'],
    answer: json(template),
  },
  'POST /v1/acl/templated-policy/preview/{name}': {
    hasHistory: false,
    summary: 'The policy that a template becomes with these variables',
    needs: ['acl:read'],
    body: json(templateVariables.schema()),
    answer: json(policy),
  },
  'POST /v1/internal/acl/authorize': {
    acceptsDefaultTenant: true,
    hasHistory: false,
    summary: 'What the token of the request may do. At most 64 questions',
    hasAnyNamespace: true,
    query: ['dc'],
    body: json(authorizationRequests.schema()),
    answer: json(
      schema.list(
        schema.object(
          { Resource: schema.string, Access: schema.string, Allow: schema.boolean },
          { Segment: schema.string, Partition: schema.string, Namespace: schema.string },
        ),
      ),
    ),
  },
  'GET /v1/acl/denials': {
    answeredBy: 'servers',
    summary:
      'The permissions that tokens have recently lacked and still lack. Without a namespace, of all tokens that the caller may read',
    needs: ['acl:read'],
    query: ['dc', parameter('accessor', 'Only this token'), parameter('local', 'Only at the responding server', flag)],
    answer: json(
      schema.object({
        Denials: schema.described('The newest first', schema.list(denial)),
        Truncated: schema.described('Older ones are left out', schema.boolean),
        ServersMissing: schema.described('Servers that did not respond, or have an older version', schema.integer),
      }),
    ),
  },
  'POST /v1/internal/acl/denials': {
    dc: false,
    tenancy: 'none',
    limitedAs: 'none',
    hasHistory: false,
    summary: 'A client agent reports permissions that the token of the request has lacked there. At most 32',
    body: json(denialReports.schema()),
  },
  'GET /v1/acl/explain': {
    summary: 'Whether a token may do something, and which rule decides',
    hasAnyNamespace: true,
    query: [
      required(parameter('resource', 'Such as `key` or `service`')),
      required(parameter('permission', '`read`, `write`, or `list` for keys')),
      parameter('name', 'The key, service or other name that it is about'),
      parameter('accessor', 'The token. Default: that of the request'),
    ],
    answer: json(
      schema.object({
        Allowed: schema.boolean,
        Resource: schema.string,
        Permission: schema.string,
        Name: schema.string,
        Decision: schema.described('The reason as a sentence', schema.string),
        Rule: schema.nullable(
          schema.object(
            { Policy: schema.string, PolicyID: schema.string, Text: schema.string },
            {
              Line: schema.described('Where the policy has the rule', schema.integer),
              Partition: schema.described('With tenancy: of the policy', schema.string),
              Namespace: schema.described('With tenancy: of the policy', schema.string),
            },
          ),
        ),
        Default: schema.described('The default policy', schema.oneOf('allow', 'deny')),
      }),
    ),
  },
});
