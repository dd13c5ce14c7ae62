import { createServer, type IncomingHttpHeaders, type Server } from 'node:http';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { readLimited, systemClock } from '@tribune/platform';
import { awsVerifier } from './aws-verifier';
import { AWS, type AwsConfig } from './method-config';

const ROLE = 'arn:aws:iam::1234567890:role/some/path/my-role';
const CALLER = `<GetCallerIdentityResponse><GetCallerIdentityResult>
  <Arn>arn:aws:sts::1234567890:assumed-role/my-role/a-session</Arn><UserId>AAAid:a-session</UserId><Account>1234567890</Account>
</GetCallerIdentityResult></GetCallerIdentityResponse>`;
const detailsOf = (id: string): string => `<GetRoleResponse><GetRoleResult><Role>
  <Path>/some/path/</Path><Arn>${ROLE}</Arn><RoleName>my-role</RoleName><RoleId>${id}</RoleId>
  <Tags><member><Key>env</Key><Value>a &lt;b&gt;</Value></member><member><Key>x</Key><Value>y</Value></member></Tags>
</Role></GetRoleResult></GetRoleResponse>`;

type Headers = Readonly<Record<string, string>>;
const base64 = (text: string): string => Buffer.from(text).toString('base64');
const lists = (headers: Headers): string =>
  JSON.stringify(Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, [value]])));

/** Answers as Amazon's documentation of STS and IAM says. */
describe('logins with AWS IAM', () => {
  let amazon: Server;
  let endpoint: string;
  let seen: { readonly headers: IncomingHttpHeaders; readonly body: string }[];
  let roleId = 'AAAid';
  beforeAll(async () => {
    amazon = createServer(async (request, response) => {
      const body = (await readLimited(request, 10_000)).toString();
      seen.push({ headers: request.headers, body });
      const answer = body.includes('GetCallerIdentity') ? CALLER : detailsOf(roleId);
      response.writeHead(200, { 'content-type': 'text/xml' }).end(answer);
    }).listen(0, '127.0.0.1');
    await once(amazon, 'listening');
    endpoint = `http://127.0.0.1:${(amazon.address() as AddressInfo).port}`;
  });
  beforeEach(() => {
    seen = [];
    roleId = 'AAAid';
  });
  afterAll(() => amazon.close());

  const tokenFor = ({
    url = `${endpoint}/`,
    headers = {},
    body = 'Action=GetCallerIdentity&Version=2011-06-15',
  } = {}) =>
    JSON.stringify({
      iam_http_request_method: 'POST',
      iam_request_url: base64(url),
      iam_request_headers: base64(lists({ Authorization: 'AWS4-HMAC-SHA256 SignedHeaders=host', ...headers })),
      iam_request_body: base64(body),
    });
  const verify = (config: Partial<AwsConfig>, token: string) =>
    awsVerifier({ ...AWS, STSEndpoint: endpoint, IAMEndpoint: endpoint, ...config }, systemClock).verify(token);
  const trusted = { BoundIAMPrincipalARNs: ['arn:aws:iam::1234567890:role/my-role'] };

  it('Amazon tells who has signed the request', async () => {
    const { selectable, variables } = await verify(trusted, tokenFor());
    expect(selectable).toEqual({ entity_name: 'my-role', entity_id: 'AAAid', account_id: '1234567890' });
    expect(variables.get('entity_name')).toBe('my-role');
    await expect(verify({ BoundIAMPrincipalARNs: [ROLE] }, tokenFor())).rejects.toThrow('role/my-role is not trusted');
  });

  const detailed = { BoundIAMPrincipalARNs: ['arn:aws:iam::1234567890:role/some/*'], EnableIAMEntityDetails: true };
  const withDetails = () => ({
    'X-Consul-Iam-Getentity-Method': 'POST',
    'X-Consul-Iam-Getentity-Url': endpoint,
    'X-Consul-Iam-Getentity-Headers': lists({ Authorization: 'x' }),
    'X-Consul-Iam-Getentity-Body': 'Action=GetRole&RoleName=my-role&Version=2010-05-08',
  });

  it('path and tags are those of the same role', async () => {
    const token = tokenFor({ headers: withDetails() });
    const { selectable } = await verify({ ...detailed, IAMEntityTags: ['env'] }, token);
    expect(selectable).toMatchObject({ entity_path: '/some/path/', entity_tags: { env: 'a <b>' } });
    roleId = 'other';
    await expect(verify(detailed, token)).rejects.toThrow('unique id mismatch');
  });

  it.each([
    ['another server', { url: 'https://sts.example.com/' }],
    ['a bucket whose name looks like STS', { url: 'https://sts.bucket.s3.amazonaws.com/' }],
    ['another port', { url: 'https://sts.amazonaws.com:8443/' }],
    ['a query', { url: 'https://sts.amazonaws.com/?Action=GetCallerIdentity' }],
    ['another action', { body: 'Action=GetSessionToken' }],
    ['two actions', { body: 'Action=GetCallerIdentity&Action=GetSessionToken' }],
    ['another header of Amazon', { headers: { 'X-Amz-Target': 'x' } }],
  ])('the servers send no request that names %s', async (_, given) => {
    await expect(verify(trusted, tokenFor(given))).rejects.toThrow(/invalid|must be|unexpected/);
    expect(seen).toEqual([]);
  });

  it('requests that are signed for Amazon go to the configured endpoint', async () => {
    await verify(trusted, tokenFor({ url: 'https://sts.eu-west-1.amazonaws.com/' }));
    expect(seen[0]!.headers.host).toBe('sts.eu-west-1.amazonaws.com');
    const elsewhere = verify(
      { ...trusted, STSRegion: 'us-east-1' },
      tokenFor({ url: 'https://sts.eu-west-1.amazonaws.com/' }),
    );
    await expect(elsewhere).rejects.toThrow('invalid STS URL');
  });

  it('a login for another cluster is of no use', async () => {
    const config = { ...trusted, ServerIDHeaderValue: 'here' };
    const said = (value: string, SignedHeaders: string): string =>
      tokenFor({ headers: { 'X-Consul-Iam-Serverid': value, Authorization: `x SignedHeaders=${SignedHeaders}, y` } });
    await expect(verify(config, tokenFor())).rejects.toThrow('missing header');
    await expect(verify(config, said('there', 'host;x-consul-iam-serverid'))).rejects.toThrow('expected "here"');
    await expect(verify(config, said('here', 'host'))).rejects.toThrow("header wasn't signed");
    await expect(verify(config, said('here', 'host;x-consul-iam-serverid'))).resolves.toBeDefined();
  });

  it.each([
    [{}, 'at least 1 entry'],
    [{ BoundIAMPrincipalARNs: ['arn:aws:iam::1:role/*'] }, 'EnableIAMEntityDetails=true to use wildcards'],
    [{ ...detailed, BoundIAMPrincipalARNs: ['arn:aws:iam::1:role/*x'] }, 'only one wildcard'],
    [{ BoundIAMPrincipalARNs: ['me'] }, 'invalid principal ARN'],
    [{ ...trusted, IAMEntityTags: ['a'] }, 'to use IAMEntityTags'],
    [{ ...trusted, STSEndpoint: 'sts' }, 'STSEndpoint is invalid'],
  ])('the configuration %j is refused', (config, reason) => {
    expect(() => awsVerifier({ ...AWS, ...config }, systemClock)).toThrow(reason);
  });
});
