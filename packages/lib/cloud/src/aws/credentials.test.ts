import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { environmentOf, findCredentials } from './credentials';

const directory = mkdtempSync(join(tmpdir(), 'aws-profile-'));
afterAll(() => rmSync(directory, { recursive: true }));

const files = { AWS_CONFIG_FILE: join(directory, 'config'), AWS_SHARED_CREDENTIALS_FILE: join(directory, 'keys') };
const config = `\ufeff[default]
region = eu-west-1
# region = us-west-2
[profile  shop] ; A comment.
Region=cn-north-1
aws_access_key_id = old
aws_secret_access_key = secret
[profile admin]
mfa_serial = arn:aws:iam::1:mfa/admin
aws_access_key_id = a
aws_secret_access_key = b
[profile vault]
sso_session = company
`;
writeFileSync(files.AWS_CONFIG_FILE, config.replaceAll('\n', '\r\n'));
writeFileSync(files.AWS_SHARED_CREDENTIALS_FILE, '[shop]\naws_access_key_id = new');

const credentialsOf = (AWS_PROFILE) => {
  const env = { ...files, AWS_PROFILE };
  return findCredentials(environmentOf(env, 'test'), env);
};

test.each([
  [{}, 'eu-west-1'],
  [{ AWS_PROFILE: 'shop' }, 'cn-north-1'],
  [{ AWS_PROFILE: 'shop', AWS_REGION: 'us-east-2' }, 'us-east-2'],
  [{ AWS_PROFILE: 'vault' }, 'us-east-1'],
])('with %j the region is %s', (env, region) => {
  expect(environmentOf({ ...files, ...env }, 'test').region).toBe(region);
});

test('the keys of a profile come from both files', async () => {
  expect(await credentialsOf('shop')).toEqual({ accessKeyId: 'new', secretAccessKey: 'secret', sessionToken: '' });
});

test.each([
  ['admin', 'mfa_serial'],
  ['vault', 'sso_session'],
])('the profile %s is refused for its %s', (profile, setting) =>
  expect(credentialsOf(profile)).rejects.toThrow(
    `the AWS profile "${profile}" uses ${setting}, which is not supported`,
  ),
);

test.each([
  [{ AWS_ACCESS_KEY: 'older', AWS_SECRET_KEY: 'x' }, 'older'],
  [{ AWS_DEFAULT_PROFILE: 'shop' }, 'new'],
])('the older variables %j count', async (variables, accessKeyId) => {
  const env = { ...files, AWS_EC2_METADATA_DISABLED: 'true', ...variables };
  expect(await findCredentials(environmentOf(env, 'test'), env)).toMatchObject({ accessKeyId });
});
