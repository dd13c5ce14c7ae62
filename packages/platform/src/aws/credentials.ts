/** The one chain of AWS credentials. Its order is that of Go's SDK, which Consul uses. */
import { messageOf } from '../errors/coded-error';
import type { Environment } from '../remote/request';
import { TemporarySecrets, type Temporary } from '../remote/temporary-secrets';
import { readProfile } from './profile';
import { ofContainer, ofInstance, ofProfile, ofWebIdentity, type AwsRole, type Issued } from './providers';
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

async function issued({ role, region }: AwsSettings, env: Environment): Promise<Issued> {
  if (role.arn !== '' && role.tokenFile !== '') return ofWebIdentity(role, region);
  const profile = readProfile(env);
  if (SOURCE_SETTINGS.some((setting) => profile.settings.has(setting))) return ofProfile(profile, role, region);
  if (env['AWS_CONTAINER_CREDENTIALS_RELATIVE_URI'] || env['AWS_CONTAINER_CREDENTIALS_FULL_URI'])
    return ofContainer(env);
  return ofInstance().catch((error: unknown) => {
    const advice = 'set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or give the instance a role';
    throw new Error(`there are no credentials for AWS: ${advice} (instance metadata: ${messageOf(error)})`);
  });
}

/** A profile with one of these names its credentials, so its failure must not lead to those of the machine. */
const SOURCE_SETTINGS = ['aws_access_key_id', 'role_arn', 'credential_process', 'sso_session', 'sso_start_url'];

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
