import { EMPTY_HASH, signedHeaders } from './signature';

// The examples of Amazon's documentation of Signature Version 4 for S3.
const CREDENTIALS = {
  accessKeyId: 'AKIAIOSFODNN7EXAMPLE',
  secretAccessKey: 'wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY',
  sessionToken: '',
};
const REQUEST = {
  method: 'GET',
  host: 'examplebucket.s3.amazonaws.com',
  path: '/',
  query: {},
  headers: {},
  bodyHash: EMPTY_HASH,
};
const SCOPE = { region: 'us-east-1', service: 's3' };
const signature = async (given) =>
  /Signature=(.+)/.exec(
    (await signedHeaders({ ...REQUEST, ...given }, CREDENTIALS, SCOPE, new Date('2013-05-24T00:00:00Z'))).authorization,
  )[1];

test.each([
  [
    { path: '/test.txt', headers: { range: 'bytes=0-9' } },
    'f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41',
  ],
  [{ query: { 'max-keys': '2', prefix: 'J' } }, '34b48302e7b5fa45bde8084f4b7868a86f0a534bc59db6670ed5711ef69dc6f7'],
])('%j is signed as Amazon does it', (given, expected) => expect(signature(given)).resolves.toBe(expected));

test('the token of temporary credentials is signed, too', async () => {
  const headers = await signedHeaders(REQUEST, { ...CREDENTIALS, sessionToken: 't' }, SCOPE, new Date(0));
  expect(headers.authorization).toContain('x-amz-date;x-amz-security-token,');
});
