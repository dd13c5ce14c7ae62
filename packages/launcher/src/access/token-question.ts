import type { Agent } from 'node:http';
import { AccessError, ANONYMOUS_SECRET } from '@tribune/acl';
import { askJson } from '@tribune/federation';
import { parseTime, type ApiPath } from '@tribune/http-api';
import { NOT_CONTROLLED, type KnownToken } from './remote-access';

interface ExpandedToken {
  readonly AccessorID: string;
  readonly ExpirationTime?: string;
  readonly ExpandedPolicies: readonly ExpandedPolicy[] | null;
}

interface ExpandedPolicy {
  readonly ID: string;
  readonly Name: string;
  readonly Rules: string;
  readonly Datacenters?: readonly string[] | null;
}

/** Asks a server what a token may do. The token itself gives the right to know. */
export async function askForToken(
  servers: Agent,
  datacenter: string,
  secret: string,
): Promise<KnownToken | typeof NOT_CONTROLLED> {
  const path: `${ApiPath}?expanded` = '/v1/acl/token/self?expanded';
  const { status, body } = await askJson(servers, { method: 'GET', path, token: secret || ANONYMOUS_SECRET });
  if (status === 401) return NOT_CONTROLLED;
  if (status === 403) throw new AccessError({ code: 'UNKNOWN_TOKEN' }, body);
  if (status !== 200) throw new Error(body);
  const token = JSON.parse(body) as ExpandedToken;
  const policies = (token.ExpandedPolicies ?? [])
    .filter(({ Datacenters }) => !Datacenters?.length || Datacenters.includes(datacenter))
    .map(({ ID: id, Name: name, Rules: rules }) => ({ id, name, rules }));
  const { ExpirationTime: expires } = token;
  return { accessor: token.AccessorID, expiresMs: expires ? (parseTime(expires) ?? 0) : Infinity, policies };
}
