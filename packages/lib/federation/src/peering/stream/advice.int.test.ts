import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { createServer } from 'node:tls';
import { issue, newPrivateKey, publicKeyOf, selfSign } from '@tribune/formats/x509';
import { TransportSecurity } from '@tribune/platform';
import { connectPeer } from '@tribune/protocol';
import { adviceFor } from './advice';

const NAME = 'server.dc1.peering.test.consul';
const DAY_MS = 86_400_000;
const nowMs = Date.now();

const validFrom = (days: number) => ({
  notBefore: new Date(nowMs + days * DAY_MS),
  notAfter: new Date(nowMs + (days + 2) * DAY_MS),
});

/** The authorities of a peer begin so many days from now. The ones of its server and of its token differ if it was replaced. */
async function adviceWith(
  { authority, server }: { readonly authority: number; readonly server: number },
  isReplaced = false,
): Promise<string | undefined> {
  const [privateKey, key] = [newPrivateKey(), newPrivateKey()];
  const root = { commonName: 'root', serialNumber: '1', isAuthority: true, ...validFrom(authority) };
  const certificate = await selfSign(root, privateKey);
  const content = { serialNumber: '2', dnsNames: [NAME], ...validFrom(server) };
  const cert = await issue(content, publicKeyOf(key), { certificate, privateKey });
  const authorities = [isReplaced ? await selfSign(root, newPrivateKey()) : certificate];
  const peer = createServer({ key, cert, ALPNProtocols: ['h2'] }).on('tlsClientError', () => undefined);
  await once(peer.listen(0, '127.0.0.1'), 'listening');
  const { port } = peer.address() as AddressInfo;
  const connection = connectPeer(`127.0.0.1:${port}`, TransportSecurity.trusting('peering', authorities, NAME));
  try {
    const error = await connection.exchangeSecret('', '', 5_000).catch((reason: unknown) => reason);
    return adviceFor(error, { authorities, nowMs });
  } finally {
    connection.close();
    peer.close();
  }
}

test.each([
  ['an expired authority', { authority: -3, server: -1 }, /authority of the peer has expired.* new peering token/],
  ['an expired certificate', { authority: -1, server: -3 }, /not valid now: compare the clocks/],
  ['a certificate of tomorrow', { authority: -1, server: 1 }, /not valid now: compare the clocks/],
])('for %s', async (_, days, advice) => {
  expect(await adviceWith(days)).toMatch(advice);
});

test('for another authority', async () => {
  expect(await adviceWith({ authority: -1, server: -1 }, true)).toMatch(/another certificate authority/);
});
