/** Each function asks one source for credentials, through AWS's SDK where that suits. */
import { exec } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import type { STSClientConfig } from '@aws-sdk/nested-clients/sts';
import { METADATA_SILENCE_MS, requireMetadata } from '../remote/metadata';
import { jsonOf, type Environment } from '../remote/request';
import { withRetries } from '../remote/retries';
import { requireInstance } from './machine';
import { regionalEndpoint } from './partitions';
import type { AwsProfile } from './profile';
import { askAws } from './request';
import { sdk } from './sdk';

export interface AwsRole {
  readonly arn: string;
  readonly sessionName: string;
  readonly tokenFile: string;
  /** '' for that of the region. */
  readonly endpoint: string;
}

export interface Issued {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string;
  readonly expiration?: Date;
}

interface SdkRequest {
  readonly protocol: string;
  readonly hostname: string;
  readonly port?: number;
  readonly path: string;
  readonly query: Readonly<Record<string, string>>;
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
}

/** The SDK's own handler would ignore the proxy of the environment and `AWS_CA_BUNDLE`. */
async function handle({ protocol, hostname, port, path, query, method, headers, body }: SdkRequest): Promise<object> {
  const url = new URL(`${protocol}//${hostname}:${port ?? ''}${path}?${new URLSearchParams(query).toString()}`);
  const response = await withRetries(() => askAws({ url, method, headers, body }));
  return { response: { statusCode: response.statusCode, headers: response.headers, body: response } };
}

const tokenIn = async (file: string): Promise<string> => (await readFile(file, 'utf8')).trim();

const stsOf = ({ endpoint }: AwsRole, region: string): STSClientConfig => ({
  requestHandler: { handle },
  maxAttempts: 1,
  region,
  endpoint: endpoint || regionalEndpoint('sts', region),
  // The endpoint is already the variant that the environment asks for.
  useFipsEndpoint: false,
  useDualstackEndpoint: false,
});

export const ofWebIdentity = async (role: AwsRole, region: string): Promise<Issued> =>
  sdk.sts().getDefaultRoleAssumerWithWebIdentity(stsOf(role, region))({
    RoleArn: role.arn,
    RoleSessionName: role.sessionName,
    WebIdentityToken: await tokenIn(role.tokenFile),
  });

/** Assumes a role with the credentials of another identity. */
export const ofRole = (
  role: AwsRole,
  region: string,
  source: Issued,
  ExternalId: string | undefined,
): Promise<Issued> =>
  sdk.sts().getDefaultRoleAssumer(stsOf(role, region))(source, {
    RoleArn: role.arn,
    RoleSessionName: role.sessionName,
    ExternalId,
  });

const PROCESS_MS_MAX = 60_000;

/** Runs the `credential_process` of a profile. The SDK's provider would wait for it without a limit, and misses some profiles. */
export async function ofProcess({ name, settings }: AwsProfile): Promise<Issued> {
  const source = `credential_process of the AWS profile ${JSON.stringify(name)}`;
  const { stdout } = await promisify(exec)(settings.get('credential_process')!, { timeout: PROCESS_MS_MAX });
  const { AccessKeyId, SecretAccessKey, SessionToken, Expiration } = jsonOf<Partial<Record<string, string>>>(
    stdout,
    source,
  );
  if (!AccessKeyId || !SecretAccessKey) throw new Error(`${source} has returned no credentials`);
  const expiration = Expiration ? new Date(Expiration) : undefined;
  return { accessKeyId: AccessKeyId, secretAccessKey: SecretAccessKey, sessionToken: SessionToken, expiration };
}

/** Returns the credentials of an ECS task's role, or of an EKS pod's identity. */
export async function ofContainer(env: Environment): Promise<Issued> {
  const path = env['AWS_CONTAINER_CREDENTIALS_RELATIVE_URI'];
  const override = env[path ? 'AWS_CONTAINER_CREDENTIALS_ENDPOINT' : 'AWS_CONTAINER_CREDENTIALS_FULL_URI'];
  requireMetadata(override);
  const file = env['AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE'];
  return sdk.http().fromHttp({
    awsContainerCredentialsRelativeUri: override ? '' : path,
    awsContainerCredentialsFullUri: override ? override + (path ?? '') : '',
    awsContainerAuthorizationToken: file ? await tokenIn(file) : env['AWS_CONTAINER_AUTHORIZATION_TOKEN'],
    awsContainerAuthorizationTokenFile: '',
    timeout: METADATA_SILENCE_MS,
    maxRetries: 0,
  })();
}

/** The SDK takes the address of the metadata service from the environment of the process. */
export async function ofInstance(): Promise<Issued> {
  requireInstance(process.env);
  return sdk.imds().fromInstanceMetadata({ timeout: METADATA_SILENCE_MS, maxRetries: 0 })();
}
