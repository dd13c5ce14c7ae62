/** Temporary credentials from AWS's Security Token Service. */
import { readFile } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { textOf } from '../remote/request';
import { withRetries } from '../remote/retries';
import type { Temporary } from '../remote/temporary-secrets';
import { textsIn, xmlOf } from '../remote/xml';
import { regionalEndpoint } from './partitions';
import { askAws } from './request';
import { askSigned, FORM } from './signed-request';
import type { AwsCredentials } from './signature';

export interface AwsRole {
  readonly arn: string;
  readonly sessionName: string;
  readonly tokenFile: string;
  /** '' for that of the region. */
  readonly endpoint: string;
}

const urlOf = ({ endpoint }: AwsRole, region: string): URL => new URL(endpoint || regionalEndpoint('sts', region));

const formOf = (Action: string, { arn, sessionName }: AwsRole, more: Readonly<Record<string, string>>): string =>
  new URLSearchParams({
    Action,
    Version: '2011-06-15',
    RoleArn: arn,
    RoleSessionName: sessionName,
    ...more,
  }).toString();

/** Assumes a role with the token in its `tokenFile`. */
export async function webIdentityCredentials(role: AwsRole, region: string): Promise<Temporary<AwsCredentials>> {
  const WebIdentityToken = (await readFile(role.tokenFile, 'utf8')).trim();
  const body = formOf('AssumeRoleWithWebIdentity', role, { WebIdentityToken });
  return issuedIn(await withRetries(() => askAws({ method: 'POST', url: urlOf(role, region), headers: FORM, body })));
}

/** Assumes a role with the credentials of another identity. */
export async function roleCredentials(
  role: AwsRole,
  region: string,
  credentials: AwsCredentials,
  externalId: string | undefined,
): Promise<Temporary<AwsCredentials>> {
  const body = formOf('AssumeRole', role, externalId ? { ExternalId: externalId } : {});
  return issuedIn(
    await askSigned({ url: urlOf(role, region), headers: FORM, body }, credentials, { region, service: 'sts' }),
  );
}

async function issuedIn(response: IncomingMessage): Promise<Temporary<AwsCredentials>> {
  const xml = xmlOf(await textOf(response), 'the response of STS');
  const member = (name: string): string => textsIn(xml, name)[0] ?? '';
  return {
    value: {
      accessKeyId: member('AccessKeyId'),
      secretAccessKey: member('SecretAccessKey'),
      sessionToken: member('SessionToken'),
    },
    expiresMs: Date.parse(member('Expiration')),
  };
}
