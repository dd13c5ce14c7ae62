/** The one chain of AWS credentials, in the order of AWS's own SDKs. */
import { exec } from 'node:child_process';
import { promisify } from 'node:util';
import { messageOf } from '../errors/coded-error';
import type { Environment } from '../remote/request';
import { TemporarySecrets, type Temporary } from '../remote/temporary-secrets';
import { containerCredentials, credentialsIn, instanceCredentials, isInContainer } from './machine';
import { readProfile, type AwsProfile } from './profile';
import { roleCredentials, webIdentityCredentials, type AwsRole } from './roles';
import type { AwsCredentials } from './signature';

export interface AwsSettings {
  readonly region: string;
  readonly role: AwsRole;
  /** Empty ones: those that the machine has. */
  readonly credentials?: AwsCredentials;
}

/** Returns the URL that the environment sets for a service such as `STS`, or '' for the default. */
export const endpointFrom = (env: Environment, service: string): string =>
  env[`AWS_ENDPOINT_URL_${service}`] || env['AWS_ENDPOINT_URL'] || '';

/** Returns the region that the environment or the profile names. */
export const configuredRegion = (env: Environment): string | undefined =>
  env['AWS_REGION'] || env['AWS_DEFAULT_REGION'] || readProfile(env).settings.get('region');

/** What the variables of AWS's own programs say. */
export const environmentOf = (env: Environment, sessionName: string): Omit<AwsSettings, 'credentials'> => ({
  region: configuredRegion(env) || 'us-east-1',
  role: {
    arn: env['AWS_ROLE_ARN'] ?? '',
    sessionName: env['AWS_ROLE_SESSION_NAME'] || sessionName,
    tokenFile: env['AWS_WEB_IDENTITY_TOKEN_FILE'] ?? '',
    endpoint: endpointFrom(env, 'STS'),
  },
});

const temporary = new TemporarySecrets<AwsCredentials>();

/**
 * Takes them from the first place that has some: the settings, the environment, a web identity, the profile, the container, the
 * instance. Temporary credentials are kept until shortly before they expire.
 */
export async function findCredentials(settings: AwsSettings, env: Environment): Promise<AwsCredentials> {
  const fixed = complete(settings.credentials) ?? ofEnvironment(env);
  return fixed ?? temporary.get([settings, env], () => issued(settings, env));
}

async function issued(settings: AwsSettings, env: Environment): Promise<Temporary<AwsCredentials>> {
  const { role, region } = settings;
  if (role.arn !== '' && role.tokenFile !== '') return webIdentityCredentials(role, region);
  const found = await ofProfile(readProfile(env), settings, env, 0);
  if (found) return found;
  if (isInContainer(env)) return containerCredentials(env);
  return instanceCredentials(env).catch((error: unknown) => {
    const advice = 'set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or give the instance a role';
    throw new Error(`there are no credentials for AWS: ${advice} (instance metadata: ${messageOf(error)})`);
  });
}

const complete = (given: AwsCredentials | undefined): AwsCredentials | undefined =>
  given?.accessKeyId && given.secretAccessKey ? given : undefined;

/** Keys in a file can be replaced at any time, so they are read again for each use. */
const unkept = (value: AwsCredentials | undefined): Temporary<AwsCredentials> | undefined =>
  value && { value, expiresMs: NaN };

const keysBy = (read: (name: string) => string | undefined): AwsCredentials | undefined =>
  complete({
    accessKeyId: read('aws_access_key_id') ?? '',
    secretAccessKey: read('aws_secret_access_key') ?? '',
    sessionToken: read('aws_session_token') ?? '',
  });

/** Go's SDK still reads these older names. */
const ALIASES: Readonly<Record<string, string>> = {
  aws_access_key_id: 'AWS_ACCESS_KEY',
  aws_secret_access_key: 'AWS_SECRET_KEY',
};

const ofEnvironment = (env: Environment): AwsCredentials | undefined =>
  keysBy((name) => env[name.toUpperCase()] || env[ALIASES[name] ?? '']);

/** These settings need a person at a browser or a keyboard. */
const INTERACTIVE_SETTINGS: readonly string[] = ['sso_session', 'sso_start_url', 'mfa_serial'];
const SOURCE_PROFILES_MAX = 8;
const PROCESS_MS_MAX = 60_000;

async function ofProfile(
  profile: AwsProfile,
  given: AwsSettings,
  env: Environment,
  depth: number,
): Promise<Temporary<AwsCredentials> | undefined> {
  const { name, settings } = profile;
  const unsupported = INTERACTIVE_SETTINGS.find((setting) => settings.has(setting));
  if (unsupported !== undefined)
    throw new Error(
      `the AWS profile ${JSON.stringify(name)} uses ${unsupported}, which is not supported: ` +
        'set the variables that `aws configure export-credentials --format env` prints',
    );
  if (settings.has('role_arn')) return ofProfileRole(profile, given, env, depth);
  const keys = unkept(keysBy((setting) => settings.get(setting)));
  const command = settings.get('credential_process');
  if (keys || command === undefined) return keys;
  const { stdout } = await promisify(exec)(command, { timeout: PROCESS_MS_MAX });
  return credentialsIn(stdout, `credential_process of the AWS profile ${JSON.stringify(name)}`);
}

async function ofProfileRole(
  profile: AwsProfile,
  given: AwsSettings,
  env: Environment,
  depth: number,
): Promise<Temporary<AwsCredentials>> {
  const { name, settings } = profile;
  const role = {
    arn: settings.get('role_arn')!,
    sessionName: settings.get('role_session_name') ?? given.role.sessionName,
    tokenFile: settings.get('web_identity_token_file') ?? '',
    endpoint: given.role.endpoint,
  };
  if (role.tokenFile !== '') return webIdentityCredentials(role, given.region);
  const source = depth < SOURCE_PROFILES_MAX ? await sourceOf(profile, given, env, depth) : undefined;
  if (source) return roleCredentials(role, given.region, source.value, settings.get('external_id'));
  throw new Error(
    `the AWS profile ${JSON.stringify(name)} has role_arn, but no source_profile or credential_source with credentials`,
  );
}

/** Returns the credentials with which a profile assumes its role. */
async function sourceOf(
  { name, settings }: AwsProfile,
  given: AwsSettings,
  env: Environment,
  depth: number,
): Promise<Temporary<AwsCredentials> | undefined> {
  const other = settings.get('source_profile');
  if (other === name) return unkept(keysBy((setting) => settings.get(setting)));
  if (other !== undefined) return ofProfile(readProfile(env, other), given, env, depth + 1);
  const source = settings.get('credential_source');
  if (source === 'Ec2InstanceMetadata') return instanceCredentials(env);
  if (source === 'EcsContainer') return containerCredentials(env);
  return source === 'Environment' ? unkept(ofEnvironment(env)) : undefined;
}
