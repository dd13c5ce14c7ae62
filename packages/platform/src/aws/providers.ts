/** Each function asks one provider of AWS's SDK for credentials. */
import type { FromIniInit } from '@aws-sdk/credential-provider-ini';
import { METADATA_SILENCE_MS, requireMetadata } from '../remote/metadata';
import type { Environment } from '../remote/request';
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

const CLIENT = { requestHandler: { handle }, maxAttempts: 1 };

const stsOf = ({ endpoint }: AwsRole, region: string): FromIniInit['clientConfig'] => ({
  ...CLIENT,
  region,
  endpoint: endpoint || regionalEndpoint('sts', region),
  // The endpoint is already the variant that the environment asks for.
  useFipsEndpoint: false,
  useDualstackEndpoint: false,
});

export const ofWebIdentity = (role: AwsRole, region: string): Promise<Issued> =>
  sdk.webIdentity().fromTokenFile({
    roleArn: role.arn,
    roleSessionName: role.sessionName,
    webIdentityTokenFile: role.tokenFile,
    clientConfig: stsOf(role, region),
  })();

export function ofProfile({ name, files, settings }: AwsProfile, role: AwsRole, region: string): Promise<Issued> {
  if (settings.get('credential_source') === 'Ec2InstanceMetadata') requireInstance(process.env);
  const clientConfig = settings.has('role_arn') ? stsOf(role, region) : CLIENT;
  return sdk.ini().fromIni({ profile: name, ...files, ignoreCache: true, clientConfig })();
}

/** Returns the credentials of an ECS task's role, or of an EKS pod's identity. */
export function ofContainer(env: Environment): Promise<Issued> {
  const path = env['AWS_CONTAINER_CREDENTIALS_RELATIVE_URI'];
  const override = env[path ? 'AWS_CONTAINER_CREDENTIALS_ENDPOINT' : 'AWS_CONTAINER_CREDENTIALS_FULL_URI'];
  requireMetadata(override);
  return sdk.http().fromHttp({
    awsContainerCredentialsRelativeUri: override ? '' : path,
    awsContainerCredentialsFullUri: override ? override + (path ?? '') : '',
    awsContainerAuthorizationToken: env['AWS_CONTAINER_AUTHORIZATION_TOKEN'],
    awsContainerAuthorizationTokenFile: env['AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE'],
    timeout: METADATA_SILENCE_MS,
    maxRetries: 0,
  })();
}

/** The SDK takes the address of the metadata service from the environment of the process. */
export async function ofInstance(): Promise<Issued> {
  requireInstance(process.env);
  return sdk.imds().fromInstanceMetadata({ timeout: METADATA_SILENCE_MS, maxRetries: 0 })();
}
