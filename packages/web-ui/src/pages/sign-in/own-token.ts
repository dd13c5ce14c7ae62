import { call, type AnswerTo } from '../../api/request';
import type { TenantMembers } from '../../api/tenancy';
import { forgetRememberedToken, useToken as keepToken } from '../../api/token';

/** What a token is told about itself, and what a login answers. */
export type OwnToken = AnswerTo<'POST /v1/acl/oidc/callback'> & TenantMembers;

/** The description of a token from a login is the same for all of them. */
function nameOf({ Description, AuthMethod, Policies, Roles }: OwnToken): string {
  const rights = [...(Roles ?? []), ...(Policies ?? [])].map(({ Name }) => Name).join(', ');
  return AuthMethod ? rights || AuthMethod : Description || rights || 'no description';
}

/** A sign-in also replaces the token that new tabs would start with. */
export function keep(secret: string, own: OwnToken, isRemembered: boolean): void {
  forgetRememberedToken();
  keepToken(
    {
      ...{ secret, accessor: own.AccessorID, name: nameOf(own) },
      ...(own.Namespace && { partition: own.Partition, namespace: own.Namespace }),
      ...(own.AuthMethod && { isFromLogin: true }),
      ...(own.IDPLogoutURL && { logoutPage: own.IDPLogoutURL }),
    },
    isRemembered,
  );
}

/** Throws if the agent does not know the token. */
export async function signInWith(secret: string, isRemembered: boolean): Promise<void> {
  const [foreign] = /[^ -~]/u.exec(secret) ?? [];
  if (foreign) throw new Error(`it contains the character ${foreign}, which no token has. Copy it again.`);
  keep(secret, await call('GET /v1/acl/token/self', {}, undefined, secret), isRemembered);
}
