/** The one chain of AWS credentials. Its order is that of Go's SDK, which Consul uses. */
import { messageOf } from '@tribune/platform/coded-error';
import type { Environment } from '../remote/request';
import { TemporarySecrets, type Temporary } from '../remote/temporary-secrets';
import { readProfile, type AwsProfile } from './profile';
import { ofContainer, ofInstance, ofProcess, ofRole, ofWebIdentity, type AwsRole, type Issued } from './providers';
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
  return fixed ?? temporary.get([settings, env], async () => temporaryOf(await issued(settings, env)));
}

async function issued(settings: AwsSettings, env: Environment): Promise<Issued> {
  const { role, region } = settings;
  if (role.arn !== '' && role.tokenFile !== '') return ofWebIdentity(role, region);
  const found = await ofProfile(readProfile(env), settings, env, 0);
  if (found) return found;
  if (env['AWS_CONTAINER_CREDENTIALS_RELATIVE_URI'] || env['AWS_CONTAINER_CREDENTIALS_FULL_URI'])
    return ofContainer(env);
  return ofInstance().catch((error: unknown) => {
    const advice = 'set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or give the instance a role';
    throw new Error(`there are no credentials for AWS: ${advice} (instance metadata: ${messageOf(error)})`);
  });
}

/** Keys in a file have no expiration, and so are read again for each use. */
const temporaryOf = ({
  accessKeyId,
  secretAccessKey,
  sessionToken = '',
  expiration,
}: Issued): Temporary<AwsCredentials> => ({
  value: { accessKeyId, secretAccessKey, sessionToken },
  expiresMs: Number(expiration),
});

const complete = (given: AwsCredentials | undefined): AwsCredentials | undefined =>
  given?.accessKeyId && given.secretAccessKey ? given : undefined;

/** Go's SDK still reads the shorter names. */
const ofEnvironment = (env: Environment): AwsCredentials | undefined =>
  complete({
    accessKeyId: env['AWS_ACCESS_KEY_ID'] || env['AWS_ACCESS_KEY'] || '',
    secretAccessKey: env['AWS_SECRET_ACCESS_KEY'] || env['AWS_SECRET_KEY'] || '',
    sessionToken: env['AWS_SESSION_TOKEN'] ?? '',
  });

const keysIn = (settings: AwsProfile['settings']): AwsCredentials | undefined =>
  complete({
    accessKeyId: settings.get('aws_access_key_id') ?? '',
    secretAccessKey: settings.get('aws_secret_access_key') ?? '',
    sessionToken: settings.get('aws_session_token') ?? '',
  });

/** These settings need a person at a browser or a keyboard. */
const INTERACTIVE_SETTINGS: readonly string[] = ['sso_session', 'sso_start_url', 'mfa_serial'];
const SOURCE_PROFILES_MAX = 8;

/** The SDK's own walk through the profiles accepts fewer files than Go's, and would ask metadata services that are switched off. */
async function ofProfile(
  profile: AwsProfile,
  given: AwsSettings,
  env: Environment,
  depth: number,
): Promise<Issued | undefined> {
  const { name, settings } = profile;
  const unsupported = INTERACTIVE_SETTINGS.find((setting) => settings.has(setting));
  if (unsupported !== undefined)
    throw new Error(
      `the AWS profile ${JSON.stringify(name)} uses ${unsupported}, which is not supported: ` +
        'set the variables that `aws configure export-credentials --format env` prints',
    );
  if (settings.has('role_arn')) return ofProfileRole(profile, given, env, depth);
  return keysIn(settings) ?? (settings.has('credential_process') ? ofProcess(profile) : undefined);
}

async function ofProfileRole(
  profile: AwsProfile,
  given: AwsSettings,
  env: Environment,
  depth: number,
): Promise<Issued> {
  const { name, settings } = profile;
  const role = {
    arn: settings.get('role_arn')!,
    sessionName: settings.get('role_session_name') ?? given.role.sessionName,
    tokenFile: settings.get('web_identity_token_file') ?? '',
    endpoint: given.role.endpoint,
  };
  if (role.tokenFile !== '') return ofWebIdentity(role, given.region);
  const source = depth < SOURCE_PROFILES_MAX ? await sourceOf(profile, given, env, depth) : undefined;
  if (source) return ofRole(role, given.region, source, settings.get('external_id'));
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
): Promise<Issued | undefined> {
  const other = settings.get('source_profile');
  if (other === name) return keysIn(settings);
  if (other !== undefined) return ofProfile(readProfile(env, other), given, env, depth + 1);
  const source = settings.get('credential_source');
  if (source === 'Ec2InstanceMetadata') return ofInstance();
  if (source === 'EcsContainer') return ofContainer(env);
  return source === 'Environment' ? ofEnvironment(env) : undefined;
}
