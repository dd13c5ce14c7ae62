import { newPrivateKey, publicKeyOf } from '@tribune/platform';
import { requestFor } from './issue';
import { readRequest } from './read-request';

/** Made by `openssl req`. */
const OPENSSL = `-----BEGIN CERTIFICATE REQUEST-----
MIIBSDCB7wIBADAMMQowCAYDVQQDDAF4MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcD
QgAEQQ7fZreAywmcaKYD9Zaab1r6k0ZzH5BLX1MaMFkRY85PxBKX3kidFFx0fvY8
XXHdSjy7Ej9AlN5NeHZsHLTTc6CBgDB+BgkqhkiG9w0BCQ4xcTBvMAsGA1UdDwQE
AwIHgDBgBgNVHREEWTBXhitzcGlmZmU6Ly9hLmNvbnN1bC9ucy9kZWZhdWx0L2Rj
L2RjMS9zdmMvd2VigglhLmV4YW1wbGWHBAoAAAGHEP0AAAAAAAAAAAAAAAAAAAGB
BWFAYi5jMAoGCCqGSM49BAMCA0gAMEUCIAm3RI3AaQD/vWTUtvHrWtqOKEQBNNOR
DnCXCHGoATPgAiEA7YhFLcV0O2ujFN+AGXwOi7tx2HII7UUYeXK0lBAxn9I=
-----END CERTIFICATE REQUEST-----`;

test('names that openssl has written are read', () => {
  expect(readRequest(OPENSSL)).toEqual({
    publicKey: expect.stringMatching(/^-----BEGIN PUBLIC KEY-----/),
    uris: ['spiffe://a.consul/ns/default/dc/dc1/svc/web'],
    dnsNames: ['a.example'],
    ipAddresses: ['10.0.0.1', 'fd00::1'],
    emailAddresses: ['a@b.c'],
  });
});

test('a request of ours is read, with names and without', async () => {
  const privateKey = newPrivateKey();
  const publicKey = publicKeyOf(privateKey);
  const none = { uris: [], dnsNames: [], ipAddresses: [], emailAddresses: [] };
  expect(readRequest(await requestFor(privateKey))).toEqual({ ...none, publicKey });
  const names = { uris: ['spiffe://a.b'], dnsNames: ['c'] };
  expect(readRequest(await requestFor(privateKey, names))).toEqual({ ...none, ...names, publicKey });
});

test.each([
  ['', 'no PEM-encoded data found'],
  [OPENSSL.replaceAll('CERTIFICATE REQUEST', 'CERTIFICATE'), 'first PEM-block should be CERTIFICATE REQUEST type'],
  ['-----BEGIN CERTIFICATE REQUEST-----\nAAAA\n-----END CERTIFICATE REQUEST-----', 'no public key that can be read'],
  [OPENSSL.replace(/\n.{64}\n/, '\n'), 'no public key that can be read'],
  // A UniversalString of one byte.
  [
    '-----BEGIN CERTIFICATE REQUEST-----\nMAMcAUE=\n-----END CERTIFICATE REQUEST-----',
    'no public key that can be read',
  ],
])('what is no request is refused', (text, reason) => {
  expect(() => readRequest(text)).toThrow(reason);
});
