import { readFile } from 'node:fs/promises';
import { quoteGo } from '@tribune/http-api';
import { loginFilesOf, type VaultLogin } from '@tribune/model';
import { readCredential } from './vault-files';

/** Where Kubernetes puts the token of the service account. */
const SERVICE_ACCOUNT_TOKEN = '/var/run/secrets/kubernetes.io/serviceaccount/token';
/** Their path ends with the name of the user. */
const WITH_USER: readonly string[] = ['ldap', 'okta', 'radius', 'userpass'];
const WITH_PARAMETERS: readonly string[] = ['cert', 'github', 'jwt', 'kerberos'];

export interface LoginRequest {
  readonly path: string;
  readonly body: object;
}

/** An AppRole's secret ID can have a limited number of uses, which its holder cannot look up. */
export const spendsSecret = ({ body }: LoginRequest): boolean => 'secret_id' in body && Boolean(body.secret_id);

/** Returns the request that logs in. `ownFiles` are the credentials that the server's own configuration names. */
export async function loginRequest(login: VaultLogin, ownFiles: readonly string[]): Promise<LoginRequest> {
  const { type, mountPath, params } = login;
  const path = `auth/${mountPath}/login`;
  if (type === 'approle') return { path, body: await appRoleIds(login, ownFiles) };
  if (WITH_PARAMETERS.includes(type)) return { path, body: params };
  if (WITH_USER.includes(type)) return { path: `${path}/${encodeURIComponent(userIn(params))}`, body: params };
  if (type === 'kubernetes')
    return { path, body: { jwt: (await readFile(SERVICE_ACCOUNT_TOKEN, 'utf8')).trim(), ...params } };
  throw new Error(`auth method ${quoteGo(type)} is not supported`);
}

async function appRoleIds(login: VaultLogin, ownFiles: readonly string[]): Promise<object> {
  const { role_id, secret_id } = login.params;
  const ids: Record<string, unknown> = { role_id, secret_id };
  for (const [name, path] of loginFilesOf(login)) ids[name] = await readCredential(path, ownFiles);
  return ids;
}

function userIn({ username }: VaultLogin['params']): string {
  if (typeof username !== 'string' || username === '')
    throw new Error("failed to get 'username' from auth method params");
  return username;
}
