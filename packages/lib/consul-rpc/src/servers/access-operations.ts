import { flag, text, type Form } from '@tribune/consul-data/forms';
import * as api from '@tribune/http-api';
import * as acl from '../structures/access';
import type { Meta } from '../structures/read-options';
import type { Asked, Read } from './answer';
import { bodyAs, printed, Refusal, write, type Json } from './operation';
import { read } from './reads';

const jsonOf = <T>(type: api.Type<T>, value: unknown, asked: Asked): string =>
  api.encodeJson(printed(type, value, asked));
const listOf = <T>(type: api.Type<T>, values: readonly unknown[] | null, asked: Asked): unknown[] =>
  (values ?? []).map((value) => printed(type, value, asked));

/** The object of a body, with the ID from the path. */
function objectOf<T>(type: api.Type<T>, asked: Asked, idMember: string): Json {
  const given = bodyAs(type, asked);
  if (asked.name === '') return given;
  if (![asked.name, ''].includes(String(given[idMember])))
    throw new Refusal(400, `${idMember} in URL and payload do not match`);
  return { ...given, [idMember]: asked.name };
}

const deletion = (method: string, request: Form<unknown>, idMember: string): Read =>
  write({ method, forms: [request, text], members: ({ name }) => ({ [idMember]: name }) });

const tokenRead = (members: (asked: Asked) => object): Read =>
  read(
    'ACL.TokenRead',
    acl.aclTokenGetRequest,
    acl.aclTokenResponse,
    (asked) => ({ ...members(asked), Expanded: asked.query.has('expanded') }),
    ({ Token, ExpandedPolicies, ExpandedRoles }, asked) => {
      if (!Token) throw new Refusal(403, 'ACL not found');
      const token = printed(api.tokenRecord, Token, asked) as object;
      if (!asked.query.has('expanded')) return api.encodeJson(token);
      const [policies, roles] = [
        listOf(api.policyRecord, ExpandedPolicies, asked),
        listOf(api.roleRecord, ExpandedRoles, asked),
      ];
      return api.encodeJson({ ExpandedPolicies: policies, ExpandedRoles: roles, ...token });
    },
  );

const tokens: Readonly<Record<string, Read>> = {
  'GET /v1/acl/token/self': tokenRead(({ token }) => ({ TokenID: token, TokenIDType: 'secret' })),
  'GET /v1/acl/token/{accessor}': tokenRead(({ name }) => ({ TokenID: name, TokenIDType: 'accessor' })),
  'GET /v1/acl/tokens': read(
    'ACL.TokenList',
    acl.aclTokenListRequest,
    acl.aclTokenListResponse,
    ({ query }) => ({
      IncludeLocal: true,
      IncludeGlobal: true,
      Policy: query.get('policy'),
      Role: query.get('role'),
      AuthMethod: query.get('authmethod'),
      ServiceName: query.get('servicename'),
    }),
    ({ Tokens }, asked) => api.encodeJson(listOf(api.tokenRecord, Tokens, asked)),
  ),
  'PUT /v1/acl/token/{accessor}/clone': write({
    method: 'ACL.TokenClone',
    forms: [acl.aclTokenSetRequest, acl.aclToken],
    members: (asked) => ({ Create: true, ACLToken: objectOf(api.givenToken, asked, 'AccessorID') }),
    print: (token, asked) => jsonOf(api.tokenRecord, token, asked),
  }),
  'PUT /v1/acl/token/{accessor}': write({
    method: 'ACL.TokenSet',
    forms: [acl.aclTokenSetRequest, acl.aclToken],
    members(asked) {
      const token = objectOf(api.givenToken, asked, 'AccessorID');
      // Consul tells a token that never expires by the lack of a time.
      const expires = Date.parse(String(token['ExpirationTime'])) > 0;
      return { Create: asked.name === '', ACLToken: expires ? token : { ...token, ExpirationTime: null } };
    },
    print: (token, asked) => jsonOf(api.tokenRecord, token, asked),
  }),
  'DELETE /v1/acl/token/{accessor}': deletion('ACL.TokenDelete', acl.aclTokenDeleteRequest, 'TokenID'),
  'POST /v1/acl/logout': write({ method: 'ACL.Logout', forms: [acl.aclLogoutRequest, flag], members: () => ({}) }),
};

/** A policy or a role, by the member of the request that names it. */
const objectRead = <T>(
  kind: 'Policy' | 'Role',
  by: 'ID' | 'Name',
  [request, answer, record]: readonly [Form<unknown>, Form<Meta & Json>, api.Type<T>],
): Read =>
  read(
    `ACL.${kind}Read`,
    request,
    answer,
    ({ name }) => ({ [`${kind}${by}`]: name }),
    (found, asked) => {
      if (!found[kind]) throw new Refusal(404, `Requested ${kind.toLowerCase()} does not exist: ACL not found`);
      return jsonOf(record, found[kind], asked);
    },
  );

const ONE_POLICY = [acl.aclPolicyGetRequest, acl.aclPolicyResponse, api.policyRecord] as const;
const ONE_ROLE = [acl.aclRoleGetRequest, acl.aclRoleResponse, api.roleRecord] as const;

/** Tokens, policies and roles in a datacenter of Consul. A secondary datacenter writes them in its primary. */
export const accessOperations: Readonly<Record<string, Read>> = {
  ...tokens,
  'GET /v1/acl/policy/name/{name}': objectRead('Policy', 'Name', ONE_POLICY),
  'GET /v1/acl/policy/{id}': objectRead('Policy', 'ID', ONE_POLICY),
  'GET /v1/acl/policies': read(
    'ACL.PolicyList',
    acl.aclPolicyListRequest,
    acl.aclPolicyListResponse,
    () => ({}),
    ({ Policies }, asked) => api.encodeJson(listOf(api.policySummaryRecord, Policies, asked)),
  ),
  'PUT /v1/acl/policy/{id}': write({
    method: 'ACL.PolicySet',
    forms: [acl.aclPolicySetRequest, acl.aclPolicy],
    members: (asked) => ({ Policy: objectOf(api.givenPolicy, asked, 'ID') }),
    print: (policy, asked) => jsonOf(api.policyRecord, policy, asked),
  }),
  'DELETE /v1/acl/policy/{id}': deletion('ACL.PolicyDelete', acl.aclPolicyDeleteRequest, 'PolicyID'),
  'GET /v1/acl/role/name/{name}': objectRead('Role', 'Name', ONE_ROLE),
  'GET /v1/acl/role/{id}': objectRead('Role', 'ID', ONE_ROLE),
  'GET /v1/acl/roles': read(
    'ACL.RoleList',
    acl.aclRoleListRequest,
    acl.aclRoleListResponse,
    ({ query }) => ({ Policy: query.get('policy') }),
    ({ Roles }, asked) => api.encodeJson(listOf(api.roleRecord, Roles, asked)),
  ),
  'PUT /v1/acl/role/{id}': write({
    method: 'ACL.RoleSet',
    forms: [acl.aclRoleSetRequest, acl.aclRole],
    members: (asked) => ({ Role: objectOf(api.givenRole, asked, 'ID') }),
    print: (role, asked) => jsonOf(api.roleRecord, role, asked),
  }),
  'DELETE /v1/acl/role/{id}': deletion('ACL.RoleDelete', acl.aclRoleDeleteRequest, 'RoleID'),
};
