import { generateKeyPairSync, sign } from 'node:crypto';
import { introTokens } from './intro-tokens';

const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'prime256v1' });
const NOW_S = 1_800_000_000;
const encoded = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url');

function token(claims: object): string {
  const times = { iat: NOW_S, nbf: NOW_S, exp: NOW_S + 60 };
  const content = `${encoded({ alg: 'ES256' })}.${encoded({ iss: 'me', aud: 'agents', ...times, ...claims })}`;
  const signature = sign('sha256', Buffer.from(content), { key: privateKey, dsaEncoding: 'ieee-p1363' });
  return `${content}.${signature.toString('base64url')}`;
}

const method = {
  jwt_validation_pub_keys: [publicKey.export({ type: 'spki', format: 'pem' }).toString()],
  bound_issuer: 'me',
  bound_audiences: ['agents'],
  claim_mappings: { host: 'node' },
};
const checker = (claimAssertions = ['value.node == "${node}"']) =>
  introTokens({ method, claimAssertions }, () => NOW_S * 1000);

test('a token is valid for the agent that it names', async () => {
  const check = await checker();
  await expect(check(token({ host: 'a' }), 'a')).resolves.toBeUndefined();
  await expect(check(token({ host: 'a' }), 'b')).rejects.toThrow('Permission denied: Failed JWT claim assertion');
});

test('a token of another issuer and an expired one are refused', async () => {
  const check = await checker();
  await expect(check(token({ host: 'a', iss: 'you' }), 'a')).rejects.toThrow(/^Permission denied: Failed JWT authoriz/);
  await expect(check(token({ host: 'a', exp: NOW_S - 3600 }), 'a')).rejects.toThrow(/^Permission denied: Failed JWT/);
});

test('the name of an agent cannot end the text in an assertion', async () => {
  const check = await checker();
  await expect(check(token({ host: 'a' }), 'b" or "a" == "a')).rejects.toThrow(/Invalid request field/);
});

test('an assertion that cannot be read is found at the start', async () => {
  await expect(checker(['value.node ==='])).rejects.toThrow();
});

test("an assertion can name the agent's partition", async () => {
  const check = await checker(['value.node == "${partition}"']);
  await expect(check(token({ host: 'shop' }), 'a', 'shop')).resolves.toBeUndefined();
  await expect(check(token({ host: 'shop' }), 'a', 'bank')).rejects.toThrow('Failed JWT claim assertion');
  await expect(check(token({ host: 'shop' }), 'a', 'x" or "a" == "a')).rejects.toThrow(/Invalid request field/);
});
