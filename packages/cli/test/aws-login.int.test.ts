import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { hashOf, signedHeaders } from '@tribune/cloud/aws';
import { readLimited } from '@tribune/platform';
import { CliAgent } from './cli-agent';

const SECRET = '11111111-2222-3333-4444-555555555555';
const ACCESS = `acl { enabled = true default_policy = "deny" tokens { initial_management = "${SECRET}" } }`;
const CREDENTIALS = { accessKeyId: 'AKIAEXAMPLE', secretAccessKey: 'secret', sessionToken: 'session' };
const ARN = 'arn:aws:iam::1234567890:role/shop/web';

const CALLER = `<GetCallerIdentityResult><Arn>arn:aws:sts::1234567890:assumed-role/web/i-1</Arn>
  <UserId>AAA:i-1</UserId><Account>1234567890</Account></GetCallerIdentityResult>`;
const ROLE = `<Role><Path>/shop/</Path><Arn>${ARN}</Arn><RoleName>web</RoleName><RoleId>AAA</RoleId>
  <Tags><member><Key>team</Key><Value>green</Value></member></Tags></Role>`;

/** As Amazon does it: from the headers that were signed, as they have arrived. */
async function hasSignature({ headers, url }: IncomingMessage, body: string): Promise<boolean> {
  const [, region, service, names] =
    /Credential=[^/]+\/\d+\/([^/]+)\/([^/]+)\/.*SignedHeaders=([^,]+)/.exec(headers.authorization!) ?? [];
  const given = Object.fromEntries(names!.split(';').map((name) => [name, String(headers[name])]));
  const time = String(headers['x-amz-date']).replace(/(....)(..)(..T..)(..)(..Z)/, '$1-$2-$3:$4:$5');
  const { host, 'x-amz-date': _, 'x-amz-security-token': _token, 'x-amz-content-sha256': _hash, ...more } = given;
  const request = { method: 'POST', host: host!, path: url!, query: {}, headers: more, bodyHash: hashOf(body) };
  const scope = { region: region!, service: service! };
  return (await signedHeaders(request, CREDENTIALS, scope, new Date(time)))['authorization'] === headers.authorization;
}

let agent: CliAgent;
let amazon: Server;
const answered: string[] = [];
beforeAll(async () => {
  agent = await CliAgent.start(ACCESS, SECRET);
  amazon = createServer(async (request, response) => {
    const body = (await readLimited(request, 10_000)).toString();
    const isSigned = await hasSignature(request, body);
    answered.push(new URLSearchParams(body).get('Action')!);
    response.writeHead(isSigned ? 200 : 403, { 'content-type': 'text/xml' });
    response.end(isSigned ? (body.includes('GetRole') ? ROLE : CALLER) : '<Message>SignatureDoesNotMatch</Message>');
  }).listen(0, '127.0.0.1');
  await once(amazon, 'listening');
});
afterAll(async () => {
  amazon.close();
  await agent.stop();
});

test('AWS credentials get a token for the service that a tag of the role names', async () => {
  const endpoint = `http://127.0.0.1:${(amazon.address() as AddressInfo).port}`;
  const config = {
    BoundIAMPrincipalARNs: ['arn:aws:iam::1234567890:role/shop/*'],
    ...{ EnableIAMEntityDetails: true, IAMEntityTags: ['team'], ServerIDHeaderValue: 'here' },
    ...{ STSEndpoint: endpoint, IAMEndpoint: endpoint },
  };
  const method = ['-type=aws-iam', '-name=aws', `-config=${JSON.stringify(config)}`];
  expect((await agent.run('acl', 'auth-method', 'create', ...method)).stderr).toBe('');
  const rule = ['-method=aws', '-bind-type=service', '-bind-name=${entity_name}-${entity_tags.team}'];
  const selector = '-selector=entity_tags.team == green and entity_path == "/shop/"';
  expect((await agent.run('acl', 'binding-rule', 'create', ...rule, selector)).stderr).toBe('');

  const sink = agent.path('my.token');
  const login = ['login', '-method=aws', '-type=aws-iam', `-token-sink-file=${sink}`, '-aws-include-entity'];
  const places = [`-aws-sts-endpoint=${endpoint}`, `-aws-iam-endpoint=${endpoint}`, '-aws-region=eu-west-1'];
  const { accessKeyId, secretAccessKey, sessionToken } = CREDENTIALS;
  const keys = [`-aws-access-key-id=${accessKeyId}`, `-aws-secret-access-key=${secretAccessKey}`];
  const all = [...login, ...places, ...keys, `-aws-session-token=${sessionToken}`];
  expect((await agent.run(...all)).stderr).toContain('missing header "X-Consul-IAM-ServerID"');
  expect(await agent.run(...all, '-aws-server-id-header-value=here')).toEqual({ code: 0, stdout: '', stderr: '' });
  expect(answered.slice(-3)).toEqual(['GetCallerIdentity', 'GetCallerIdentity', 'GetRole']);

  const token = await agent.run('acl', 'token', 'read', '-self', `-token=${readFileSync(sink, 'utf8')}`);
  expect(token.stdout).toContain('web-green');
});

test('the flags belong together', async () => {
  const login = (...flags: string[]) => agent.run('login', '-method=aws', '-token-sink-file=x', ...flags);
  expect((await login('-aws-region=x')).stderr).toContain("Missing '-aws-auto-bearer-token' flag");
  expect((await login('-type=aws-iam', '-aws-access-key-id=x')).stderr).toContain("'-aws-secret-access-key' flag");
  const both = await login('-aws-auto-bearer-token', '-bearer-token-file=x');
  expect(both.stderr).toContain("Cannot use '-bearer-token-file'");
});
