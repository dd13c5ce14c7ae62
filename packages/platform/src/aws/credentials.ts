import { readFile } from 'node:fs/promises';
import { regionalEndpoint } from './partitions';
import { readProfile, type Environment } from './profile';
import { askAws, elementIn, textOf } from './request';
import type { AwsCredentials } from './signature';

export interface AwsRole {
  readonly arn: string;
  readonly sessionName: string;
  readonly tokenFile: string;
  /** '' for that of the region. */
  readonly endpoint: string;
}

const isComplete = ({ accessKeyId, secretAccessKey }: AwsCredentials): boolean =>
  accessKeyId !== '' && secretAccessKey !== '';

export interface AwsSettings {
  readonly region: string;
  readonly role: AwsRole;
  /** Empty ones: those that the machine has. */
  readonly credentials?: AwsCredentials;
}

/** Returns the URL that the environment sets for a service such as `STS`, or '' for the default. */
export const endpointFrom = (env: Environment, service: string): string =>
  env[`AWS_ENDPOINT_URL_${service}`] || env['AWS_ENDPOINT_URL'] || '';

/** What the variables of AWS's own programs say. */
export const environmentOf = (env: Environment, sessionName: string): Omit<AwsSettings, 'credentials'> => ({
  region: env['AWS_REGION'] || env['AWS_DEFAULT_REGION'] || readProfile(env).settings.get('region') || 'us-east-1',
  role: {
    arn: env['AWS_ROLE_ARN'] ?? '',
    sessionName: env['AWS_ROLE_SESSION_NAME'] || sessionName,
    tokenFile: env['AWS_WEB_IDENTITY_TOKEN_FILE'] ?? '',
    endpoint: endpointFrom(env, 'STS'),
  },
});

/** From the first place that has some: the settings, the environment, a role, a file, the container. */
export async function findCredentials(
  { credentials, role, region }: AwsSettings,
  env: Environment,
): Promise<AwsCredentials> {
  if (credentials && isComplete(credentials)) return credentials;
  const ofEnvironment = {
    accessKeyId: env['AWS_ACCESS_KEY_ID'] ?? '',
    secretAccessKey: env['AWS_SECRET_ACCESS_KEY'] ?? '',
    sessionToken: env['AWS_SESSION_TOKEN'] ?? '',
  };
  if (isComplete(ofEnvironment)) return ofEnvironment;
  if (role.arn !== '' && role.tokenFile !== '') return ofRole(role, region);
  const found = inProfile(env) ?? (await ofContainer(env));
  if (found) return found;
  throw new Error('there are no credentials for AWS: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY');
}

async function ofRole({ arn, sessionName, tokenFile, endpoint }: AwsRole, region: string): Promise<AwsCredentials> {
  const url = new URL(endpoint || regionalEndpoint('sts', region));
  url.search = new URLSearchParams({
    Action: 'AssumeRoleWithWebIdentity',
    Version: '2011-06-15',
    RoleArn: arn,
    RoleSessionName: sessionName,
    WebIdentityToken: (await readFile(tokenFile, 'utf8')).trim(),
  }).toString();
  const xml = await textOf(await askAws({ method: 'POST', url, headers: { 'content-length': '0' } }));
  const member = (name: string): string => elementIn(xml, name) ?? '';
  return {
    accessKeyId: member('AccessKeyId'),
    secretAccessKey: member('SecretAccessKey'),
    sessionToken: member('SessionToken'),
  };
}

/** A profile with one of these settings stands for another identity than its keys do. */
const UNSUPPORTED_SETTINGS: readonly string[] = ['role_arn', 'credential_process', 'sso_session', 'sso_start_url'];

function inProfile(env: Environment): AwsCredentials | undefined {
  const { name, settings } = readProfile(env);
  const unsupported = UNSUPPORTED_SETTINGS.find((setting) => settings.has(setting));
  if (unsupported !== undefined)
    throw new Error(
      `the AWS profile ${JSON.stringify(name)} uses ${unsupported}, which is not supported: ` +
        'set the variables that `aws configure export-credentials --format env` prints',
    );
  const member = (setting: string): string => settings.get(setting) ?? '';
  const found = {
    accessKeyId: member('aws_access_key_id'),
    secretAccessKey: member('aws_secret_access_key'),
    sessionToken: member('aws_session_token'),
  };
  return isComplete(found) ? found : undefined;
}

/** Amazon's ECS and EKS say in the environment where the container gets them. */
async function ofContainer(env: Environment): Promise<AwsCredentials | undefined> {
  const address = env['AWS_CONTAINER_CREDENTIALS_FULL_URI'];
  if (!address) return undefined;
  const file = env['AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE'];
  const authorization = file ? (await readFile(file, 'utf8')).trim() : env['AWS_CONTAINER_AUTHORIZATION_TOKEN'];
  const headers: Readonly<Record<string, string>> = authorization ? { authorization } : {};
  const answer = await textOf(await askAws({ method: 'GET', url: new URL(address), headers }));
  const { AccessKeyId, SecretAccessKey, Token = '' } = JSON.parse(answer) as Readonly<Record<string, string>>;
  return { accessKeyId: AccessKeyId ?? '', secretAccessKey: SecretAccessKey ?? '', sessionToken: Token };
}
