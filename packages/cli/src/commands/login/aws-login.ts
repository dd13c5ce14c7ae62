import {
  askAws,
  environmentOf,
  findCredentials,
  hashOf,
  iamEndpoint,
  regionalEndpoint,
  signedHeaders,
  type AwsCredentials,
  type SignatureScope,
} from '@tribune/cloud/aws';
import { textsIn, xmlOf } from '@tribune/cloud/remote';
import { readLimited } from '@tribune/platform';
import { CommandError } from '../../errors/command-error';
import type { AwsFlags } from './aws-flags';

type Environment = Readonly<Record<string, string | undefined>>;
type Headers = Readonly<Record<string, string>>;

interface Signer {
  readonly credentials: AwsCredentials;
  readonly scope: SignatureScope;
  readonly now: Date;
}

const DETAILS = 'x-consul-iam-getentity';
const ANSWER_MAX = 1 << 20;

/** A signed request, which the servers send to AWS. Its answer tells them who has signed it. */
export async function awsBearerToken(flags: AwsFlags, env: Environment): Promise<string> {
  const found = environmentOf(env, 'tribune-login');
  const region = flags['aws-region'] || found.region;
  const credentials = await findCredentials(
    {
      ...{ ...found, region },
      credentials: {
        accessKeyId: flags['aws-access-key-id'],
        secretAccessKey: flags['aws-secret-access-key'],
        sessionToken: flags['aws-session-token'],
      },
    },
    env,
  );
  const sts = new URL(flags['aws-sts-endpoint'] || found.role.endpoint || regionalEndpoint('sts', region));
  const signer = { credentials, scope: { region, service: 'sts' }, now: new Date() };
  const serverId = flags['aws-server-id-header-value'];
  const own: Headers = serverId === '' ? {} : { 'x-consul-iam-serverid': serverId };
  const details = flags['aws-include-entity'] ? await detailsRequest(sts, signer, own, flags['aws-iam-endpoint']) : {};
  const body = formOf({ Action: 'GetCallerIdentity', Version: '2011-06-15' });
  const headers = await signed(sts, body, { ...own, ...details }, signer);
  const base64 = (part: string): string => Buffer.from(part).toString('base64');
  return JSON.stringify({
    iam_http_request_method: 'POST',
    iam_request_url: base64(sts.href),
    iam_request_headers: base64(headersJson(headers)),
    iam_request_body: base64(body),
  });
}

/** A second request, for the role or user, within the headers of the first. */
async function detailsRequest(sts: URL, signer: Signer, own: Headers, endpoint: string): Promise<Headers> {
  const query = formOf({ Action: 'GetCallerIdentity', Version: '2011-06-15' });
  const length = { 'content-length': String(query.length) };
  const asked = {
    method: 'POST',
    url: sts,
    headers: { ...(await signed(sts, query, {}, signer)), ...length },
    body: query,
  };
  const answer = (await readLimited(await askAws(asked), ANSWER_MAX)).toString();
  const [, kind, name] =
    /:(user|assumed-role|role)\/(?:.*\/)?([^/]+)$/.exec(
      roleArn(textsIn(xmlOf(answer, 'the response of STS'), 'Arn')[0] ?? ''),
    ) ?? [];
  if (name === undefined) throw new CommandError('Error logging in: AWS names neither a role nor a user');
  const standard = iamEndpoint(signer.scope.region);
  const iam = new URL(endpoint || standard.url);
  const subject: Headers =
    kind === 'user' ? { Action: 'GetUser', UserName: name } : { Action: 'GetRole', RoleName: name };
  const body = formOf({ ...subject, Version: '2010-05-08' });
  const scope = { region: endpoint === '' ? standard.region : signer.scope.region, service: 'iam' };
  return {
    [`${DETAILS}-method`]: 'POST',
    [`${DETAILS}-url`]: iam.href,
    [`${DETAILS}-headers`]: headersJson(await signed(iam, body, own, { ...signer, scope })),
    [`${DETAILS}-body`]: body,
  };
}

/** Without the name of a session. */
const roleArn = (arn: string): string => arn.replace(/(:assumed-role\/[^/]+)\/[^/]+$/, '$1');

const formOf = (members: Readonly<Record<string, string>>): string => new URLSearchParams(members).toString();

const signed = (url: URL, body: string, more: Headers, { credentials, scope, now }: Signer): Promise<Headers> => {
  const headers = { ...more, 'content-type': 'application/x-www-form-urlencoded; charset=utf-8' };
  const request = { method: 'POST', host: url.host, path: url.pathname, query: {}, headers, bodyHash: hashOf(body) };
  return signedHeaders(request, credentials, scope, now);
};

/** As Go prints them: a list for each name, in Go's letter case. */
const headersJson = (headers: Headers): string =>
  JSON.stringify(
    Object.fromEntries(
      Object.entries(headers).flatMap(([name, value]) =>
        name === 'host' ? [] : [[name.replace(/(?:^|-)[a-z]/g, (start) => start.toUpperCase()), [value]]],
      ),
    ),
  );
