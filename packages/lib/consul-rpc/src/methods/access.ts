import { flatPolicyJson, linkedObjects, roleJson, tokenOf, tokenWithSecret } from '@tribune/acl';
import { hasTenants, type ReadTables } from '@tribune/state-store';
import {
  aclPolicyBatchGetRequest,
  aclPolicyBatchResponse,
  aclRoleBatchGetRequest,
  aclRoleBatchResponse,
  aclTokenGetRequest,
  aclTokenResponse,
} from '../structures/access';
import { method, read, type Methods } from './method';

interface Linked {
  readonly ID: string;
}

/** Returns the roles of a token, and its policies with those of its roles. */
function linkedBy(tables: ReadTables, secret: string): ReturnType<typeof linkedObjects> {
  const row = tokenWithSecret(tables, secret);
  return linkedObjects(tables, row ? tokenOf(row) : {});
}

/** Those that were asked for. */
const among = (ids: readonly string[] | null, found: readonly object[]): readonly object[] =>
  found.filter((one) => ids?.includes((one as Linked).ID));

const META = { Index: 1, KnownLeader: true };

/** What agents need to decide themselves what a token may do with them. */
export const accessMethods: Methods = {
  'ACL.TokenRead': read(
    aclTokenGetRequest,
    aclTokenResponse,
    ({ TokenIDType, TokenID, Expanded }) => ({
      path: ['acl', 'token', TokenIDType === 'secret' ? 'self' : TokenID],
      query: { expanded: Expanded },
    }),
    (token: object, { Datacenter }) => ({ ...token, Token: token, SourceDatacenter: Datacenter }),
  ),
  'ACL.PolicyResolve': method(
    aclPolicyBatchGetRequest,
    aclPolicyBatchResponse,
    async ({ Token, PolicyIDs }, { state: { tables } }) => ({
      Policies: among(
        PolicyIDs,
        linkedBy(tables, Token).policies.map((row) => flatPolicyJson(row, hasTenants(tables))),
      ),
      ...META,
    }),
  ),
  'ACL.RoleResolve': method(
    aclRoleBatchGetRequest,
    aclRoleBatchResponse,
    async ({ Token, RoleIDs }, { state: { tables } }) => ({
      Roles: among(
        RoleIDs,
        linkedBy(tables, Token).roles.map((row) => roleJson(tables, row, hasTenants(tables))),
      ),
      ...META,
    }),
  ),
};
