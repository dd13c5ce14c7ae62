import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { environmentOf, findCredentials } from './credentials';

const directory = mkdtempSync(join(tmpdir(), 'aws-roles-'));
const files = { AWS_CONFIG_FILE: join(directory, 'config'), AWS_SHARED_CREDENTIALS_FILE: join(directory, 'keys') };
writeFileSync(join(directory, 'jwt'), 'proof\n');
writeFileSync(
  files.AWS_CONFIG_FILE,
  `[profile my tool]
CREDENTIAL_PROCESS = printf '{"Version": 1, "AccessKeyId": "tool", "SecretAccessKey": "x"}' # A comment.
[profile admin]
role_arn = admin
source_profile = my tool
external_id = shop
[profile web]
role_arn = web
web_identity_token_file = ${join(directory, 'jwt')}
[profile ring]
role_arn = ring
source_profile = other
[profile other]
role_arn = ring
source_profile = ring
`,
);

let calls = [];
let lifeMs = 0;
const sts = createServer((request, response) => {
  void text(request).then((body) => {
    const form = Object.fromEntries(new URLSearchParams(body));
    calls.push({ ...form, signer: /Credential=(\w+)/.exec(request.headers.authorization ?? '')?.[1] });
    const expiry = new Date(Date.now() + lifeMs).toISOString();
    response.statusCode = lifeMs === 0 ? 403 : 200;
    response.end(
      `<${form.Action}Response><${form.Action}Result><Credentials><AccessKeyId>${form.RoleArn}</AccessKeyId><SecretAccessKey>x</SecretAccessKey><Expiration>${expiry}</Expiration></Credentials></${form.Action}Result></${form.Action}Response>`,
    );
  });
});
beforeAll(() => once(sts.listen(0, '127.0.0.1'), 'listening'));
beforeEach(() => void (calls = []));
afterAll(() => {
  sts.close();
  rmSync(directory, { recursive: true });
});

async function keyOf(AWS_PROFILE) {
  const env = { ...files, AWS_PROFILE, AWS_ENDPOINT_URL_STS: `http://127.0.0.1:${sts.address().port}` };
  return (await findCredentials(environmentOf(env, 'test'), env)).accessKeyId;
}

test('a profile assumes its role with the credentials of a program, once until they expire', async () => {
  lifeMs = 3_600_000;
  expect([await keyOf('admin'), await keyOf('admin')]).toEqual(['admin', 'admin']);
  expect(calls).toMatchObject([{ Action: 'AssumeRole', ExternalId: 'shop', signer: 'tool' }]);
});

test('credentials are renewed shortly before they expire, and used on while that fails', async () => {
  lifeMs = 200_000;
  await keyOf('web');
  lifeMs = 0;
  expect(await keyOf('web')).toBe('web');
  expect(calls).toMatchObject([1, 2].map(() => ({ Action: 'AssumeRoleWithWebIdentity', WebIdentityToken: 'proof' })));
});

test('profiles that name one another as their source are refused', () =>
  expect(keyOf('ring')).rejects.toThrow('has role_arn, but no source_profile or credential_source with credentials'));
