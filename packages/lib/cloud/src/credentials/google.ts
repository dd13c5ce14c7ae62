/** The one chain of Google Cloud credentials: Application Default Credentials. */
import { sign } from 'node:crypto';
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { readTextFile } from '@tribune/formats/file-text';
import { systemClock } from '@tribune/platform';
import { messageOf } from '@tribune/platform/coded-error';
import { askMetadata, jsonOf, TemporarySecrets, type Environment, type Temporary } from '../remote';
import { accessTokenIn, requestToken } from './access-token';

type CredentialsFile = Readonly<Record<string, string | undefined>>;

const TOKEN_URL = 'https://oauth2.googleapis.com/token';
const ASSERTION_SECONDS = 3_600;

const tokens = new TemporarySecrets<string>();

/** Uses the first that exists: `file`, `GOOGLE_APPLICATION_CREDENTIALS`, the file of `gcloud`, the metadata server. */
export function googleToken(scope: string, env: Environment, file?: string): Promise<string> {
  const path = pathOf(env, file);
  return tokens.get([scope, path, env], () => (path === undefined ? ofMachine(env) : ofFile(path, scope)));
}

/** Returns the project of the machine, or else that of the credentials. */
export async function googleProject(env: Environment, file?: string): Promise<string> {
  try {
    return await metadata(env, 'project/project-id');
  } catch (error) {
    const path = pathOf(env, file);
    const project = env['GOOGLE_CLOUD_PROJECT'] || (path && read(path)['project_id']);
    if (project) return project;
    throw new Error(`the project is unknown: give project_name= (metadata server: ${messageOf(error)})`);
  }
}

function pathOf(env: Environment, file: string | undefined): string | undefined {
  const gcloud = env['CLOUDSDK_CONFIG'] || join(env['HOME'] || homedir(), '.config/gcloud');
  const usual = join(gcloud, 'application_default_credentials.json');
  return file || env['GOOGLE_APPLICATION_CREDENTIALS'] || (existsSync(usual) ? usual : undefined);
}

const read = (path: string): CredentialsFile => jsonOf(readTextFile(path), path);

const metadata = (env: Environment, path: string): Promise<string> =>
  askMetadata({
    usual: 'http://169.254.169.254',
    override: env['GCE_METADATA_HOST'],
    path: `/computeMetadata/v1/${path}`,
    headers: { 'metadata-flavor': 'Google' },
  });

async function ofMachine(env: Environment): Promise<Temporary<string>> {
  const text = await metadata(env, 'instance/service-accounts/default/token').catch((error: unknown) => {
    const advice = 'set GOOGLE_APPLICATION_CREDENTIALS, or give the instance a service account';
    throw new Error(`there are no credentials for Google Cloud: ${advice} (metadata server: ${messageOf(error)})`);
  });
  return accessTokenIn(jsonOf(text, "the metadata server's token"));
}

async function ofFile(path: string, scope: string): Promise<Temporary<string>> {
  const file = read(path);
  const { type, token_uri, client_id = '', client_secret = '', refresh_token = '' } = file;
  const url = new URL(token_uri || TOKEN_URL);
  if (type === 'authorized_user')
    return requestToken(url, { grant_type: 'refresh_token', client_id, client_secret, refresh_token });
  if (type !== 'service_account')
    throw new Error(
      `${path}: the type ${JSON.stringify(type)} is not supported: use service_account or authorized_user`,
    );
  const assertion = assertionOf(path, file, { scope, aud: url.href });
  return requestToken(url, { grant_type: 'urn:ietf:params:oauth:grant-type:jwt-bearer', assertion });
}

function assertionOf(
  path: string,
  { client_email, private_key, private_key_id }: CredentialsFile,
  claims: object,
): string {
  const iat = Math.floor(systemClock.wallMs() / 1_000);
  const header = { alg: 'RS256', typ: 'JWT', kid: private_key_id };
  const signed = [header, { ...claims, iss: client_email, iat, exp: iat + ASSERTION_SECONDS }]
    .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
    .join('.');
  try {
    return `${signed}.${sign('sha256', Buffer.from(signed), private_key ?? '').toString('base64url')}`;
  } catch {
    throw new Error(`${path}: private_key is not a private key in PEM`);
  }
}
