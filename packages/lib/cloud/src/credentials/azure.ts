/** The one chain of Azure credentials. */
import { readFile } from 'node:fs/promises';
import { messageOf } from '@tribune/platform/coded-error';
import { urlOf } from '../api';
import { askMetadata, jsonOf, TemporarySecrets, type Environment, type Temporary } from '../remote';
import { accessTokenIn, requestToken } from './access-token';

export interface AzureCloud {
  readonly login: string;
  readonly management: string;
  readonly blobDomain: string;
}

const cloudOf = (login: string, management: string, storage: string): AzureCloud => ({
  login: `https://login.${login}`,
  management: `https://management.${management}`,
  blobDomain: `blob.core.${storage}`,
});

/** The names are those of Consul's settings. */
export const AZURE_CLOUDS: ReadonlyMap<string, AzureCloud> = new Map([
  ['AZUREPUBLICCLOUD', cloudOf('microsoftonline.com', 'azure.com', 'windows.net')],
  ['AZUREUSGOVERNMENTCLOUD', cloudOf('microsoftonline.us', 'usgovcloudapi.net', 'usgovcloudapi.net')],
  ['AZURECHINACLOUD', cloudOf('chinacloudapi.cn', 'chinacloudapi.cn', 'chinacloudapi.cn')],
]);

export const azureCloud = (name: string | undefined): AzureCloud | undefined =>
  AZURE_CLOUDS.get(name?.toUpperCase() || 'AZUREPUBLICCLOUD');

export interface AzureIdentity {
  readonly cloud: AzureCloud;
  readonly tenant?: string | undefined;
  readonly client?: string | undefined;
  readonly secret?: string | undefined;
}

const tokens = new TemporarySecrets<string>();

/** Uses the first that exists: a client secret, a workload identity, a managed identity. */
export const azureToken = (resource: string, given: AzureIdentity, env: Environment): Promise<string> =>
  tokens.get([resource, given, env], () => issued(resource, given, env));

/** Returns the subscription of the environment, or else that of the machine. */
export async function azureSubscription(env: Environment): Promise<string> {
  const given = variable(env, 'SUBSCRIPTION_ID');
  if (given) return given;
  const path = '/metadata/instance/compute/subscriptionId?api-version=2021-02-01&format=text';
  return instanceMetadata(env, path).catch((error: unknown) => {
    throw new Error(`the subscription is unknown: give subscription_id= (metadata service: ${messageOf(error)})`);
  });
}

const variable = (env: Environment, name: string): string | undefined => env[`ARM_${name}`] || env[`AZURE_${name}`];

const instanceMetadata = (env: Environment, path: string): Promise<string> =>
  askMetadata({
    usual: 'http://169.254.169.254',
    override: env['AZURE_POD_IDENTITY_AUTHORITY_HOST'],
    path,
    headers: { metadata: 'true' },
  });

async function issued(resource: string, given: AzureIdentity, env: Environment): Promise<Temporary<string>> {
  const tenant = given.tenant || variable(env, 'TENANT_ID');
  const client = given.client || variable(env, 'CLIENT_ID');
  const proof = await proofOf(given.secret || variable(env, 'CLIENT_SECRET'), env['AZURE_FEDERATED_TOKEN_FILE']);
  // The machine's identity must not silently replace the intended one.
  const certificate = ['AZURE_CERTIFICATE_PATH', 'AZURE_CLIENT_CERTIFICATE_PATH'].find((name) => env[name]);
  if (!proof && certificate)
    throw new Error(`${certificate} is not supported: use a client secret, a workload identity or a managed identity`);
  if (!proof) return ofManagedIdentity(resource, client, env);
  if (!tenant || !client)
    throw new Error('a client secret or workload identity of Azure needs a tenant and a client ID');
  const login = env['AZURE_AUTHORITY_HOST'] || given.cloud.login;
  const form = { grant_type: 'client_credentials', client_id: client, scope: `${resource}/.default`, ...proof };
  return requestToken(urlOf(login, `/${encodeURIComponent(tenant)}/oauth2/v2.0/token`), form);
}

async function proofOf(secret?: string, tokenFile?: string): Promise<Readonly<Record<string, string>> | undefined> {
  if (secret) return { client_secret: secret };
  if (!tokenFile) return undefined;
  return {
    client_assertion_type: 'urn:ietf:params:oauth:client-assertion-type:jwt-bearer',
    client_assertion: (await readFile(tokenFile, 'utf8')).trim(),
  };
}

/** Container Apps and App Service have an endpoint of their own, and virtual machines use the metadata service. */
async function ofManagedIdentity(
  resource: string,
  client: string | undefined,
  env: Environment,
): Promise<Temporary<string>> {
  const { IDENTITY_ENDPOINT: own, IDENTITY_HEADER: secret } = env;
  const query = new URLSearchParams({ resource: `${resource}/`, ...(client && { client_id: client }) }).toString();
  const response =
    own && secret
      ? askMetadata({
          usual: own,
          override: own,
          path: `?api-version=2019-08-01&${query}`,
          headers: { 'x-identity-header': secret },
        })
      : instanceMetadata(env, `/metadata/identity/oauth2/token?api-version=2018-02-01&${query}`);
  const text = await response.catch((error: unknown) => {
    const advice =
      'set AZURE_TENANT_ID, AZURE_CLIENT_ID and AZURE_CLIENT_SECRET, or give the machine a managed identity';
    throw new Error(`there are no credentials for Azure: ${advice} (metadata service: ${messageOf(error)})`);
  });
  return accessTokenIn(jsonOf(text, "the managed identity's token"));
}
