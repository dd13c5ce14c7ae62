import type { Agent } from 'node:http';
import { AccessError, ANONYMOUS_SECRET, ownerOf, type Owned, type PolicyText } from '@tribune/acl';
import { askJson } from '@tribune/pipeline/forwarding';
import { parseTime, type ApiPath } from '@tribune/http-api';
import { NOT_CONTROLLED, type KnownToken } from './remote-access';

interface ExpandedToken extends Owned {
  readonly AccessorID: string;
  readonly ExpirationTime?: string;
  readonly ExpandedPolicies: readonly ExpandedPolicy[] | null;
  /** With tenants, the policies that are not listed here are defaults of the token's namespace. */
  readonly OwnPolicyIDs?: readonly string[];
}

interface ExpandedPolicy extends Owned {
  readonly ID: string;
  readonly Name: string;
  readonly Rules: string;
  readonly Datacenters?: readonly string[] | null;
  readonly BlocksIgnored?: boolean;
}

/** Asks a server what a token may do. The token itself gives the right to know. */
export async function askForToken(
  servers: Agent,
  datacenter: string,
  secret: string,
): Promise<KnownToken | typeof NOT_CONTROLLED> {
  const path: `${ApiPath}?expanded&tenants` = '/v1/acl/token/self?expanded&tenants';
  const { status, body } = await askJson(servers, { method: 'GET', path, token: secret || ANONYMOUS_SECRET });
  if (status === 401) return NOT_CONTROLLED;
  // Only this route puts a prefix before the message that clients expect.
  if (status === 403) throw new AccessError({ code: 'UNKNOWN_TOKEN' }, body.replace(/^token does not exist: /, ''));
  if (status !== 200) throw new Error(body);
  const token = JSON.parse(body) as ExpandedToken;
  const policies = (token.ExpandedPolicies ?? [])
    .filter(({ Datacenters }) => !Datacenters?.length || Datacenters.includes(datacenter))
    .map((policy) => policyText(policy, token));
  const { ExpirationTime: expires } = token;
  const expiresMs = expires ? (parseTime(expires) ?? 0) : Infinity;
  return {
    accessor: token.AccessorID,
    expiresMs,
    tenant: ownerOf(token),
    hasTenants: Boolean(token.Namespace),
    policies,
  };
}

function policyText(policy: ExpandedPolicy, { OwnPolicyIDs }: ExpandedToken): PolicyText {
  const { ID, Name, Rules, Namespace, BlocksIgnored } = policy;
  const tenant = Namespace && !BlocksIgnored ? ownerOf(policy) : undefined;
  return { ID, Name, Rules, tenant, isDefault: OwnPolicyIDs && !OwnPolicyIDs.includes(ID) };
}
