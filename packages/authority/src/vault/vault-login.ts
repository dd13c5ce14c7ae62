import { readFile } from 'node:fs/promises';
import { quoteGo } from '@tribune/http-api';
import type { VaultLogin } from '@tribune/model';

/** Where Kubernetes puts the token of the service account. */
const SERVICE_ACCOUNT_TOKEN = '/var/run/secrets/kubernetes.io/serviceaccount/token';
/** Their path ends with the name of the user. */
const WITH_USER: readonly string[] = ['ldap', 'okta', 'radius', 'userpass'];
const WITH_PARAMETERS: readonly string[] = ['approle', 'cert', 'github', 'jwt', 'kerberos'];

/**
 * How to log in. Parameters are sent as they are: who may change the configuration of the certificate authority could otherwise send files of
 * the servers to an address of his choice.
 */
export async function loginRequest({ type, mountPath, params }: VaultLogin): Promise<{ path: string; body: object }> {
  const path = `auth/${mountPath}/login`;
  if (WITH_PARAMETERS.includes(type)) return { path, body: params };
  if (WITH_USER.includes(type)) return { path: `${path}/${encodeURIComponent(userIn(params))}`, body: params };
  if (type === 'kubernetes')
    return { path, body: { jwt: (await readFile(SERVICE_ACCOUNT_TOKEN, 'utf8')).trim(), ...params } };
  throw new Error(`auth method ${quoteGo(type)} is not supported`);
}

function userIn({ username }: VaultLogin['params']): string {
  if (typeof username !== 'string' || username === '')
    throw new Error("failed to get 'username' from auth method params");
  return username;
}
