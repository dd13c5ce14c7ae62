import { generateKeyPairSync, sign } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { rootCertificates } from 'node:tls';

interface Login {
  /** Of the auth method. */
  readonly Config: object;
  /** Of a binding rule that matches the login. */
  readonly Selector: string;
  readonly BearerToken: string;
}

export type LoginMocks = Readonly<Record<'jwt' | 'kubernetes' | 'aws-iam', Login>> & { readonly close: () => void };

const REVIEW = { status: { authenticated: true, user: { username: 'system:serviceaccount:shop:cart', uid: 'u1' } } };
const CALLER = `<GetCallerIdentityResponse><GetCallerIdentityResult>
  <Arn>arn:aws:sts::1234567890:assumed-role/cart/one</Arn><UserId>AAAid:one</UserId><Account>1234567890</Account>
</GetCallerIdentityResult></GetCallerIdentityResponse>`;

const base64 = (text: string): string => Buffer.from(text).toString('base64');

/** One server on loopback stands in for the API of Kubernetes and for Amazon's STS. */
export async function loginMocks(): Promise<LoginMocks> {
  const server = createServer(({ url }, response) =>
    url === '/'
      ? response.writeHead(200, { 'Content-Type': 'text/xml' }).end(CALLER)
      : response.end(JSON.stringify(url!.endsWith('/tokenreviews') ? REVIEW : { metadata: {} })),
  ).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const { jwt, publicKey } = signedToken();
  const signedRequest = {
    iam_http_request_method: 'POST',
    iam_request_url: base64(`${url}/`),
    iam_request_headers: base64(JSON.stringify({ Authorization: ['AWS4-HMAC-SHA256 SignedHeaders=host'] })),
    iam_request_body: base64('Action=GetCallerIdentity&Version=2011-06-15'),
  };
  return {
    jwt: {
      Config: { JWTValidationPubKeys: [publicKey], ClaimMappings: { sub: 'name' } },
      Selector: 'value.name == cart',
      BearerToken: jwt,
    },
    kubernetes: {
      // The method needs some certificate, although the mock has no TLS.
      Config: { Host: url, CACert: rootCertificates[0], ServiceAccountJWT: jwt },
      Selector: 'serviceaccount.name == cart',
      BearerToken: jwt,
    },
    'aws-iam': {
      Config: { STSEndpoint: url, IAMEndpoint: url, BoundIAMPrincipalARNs: ['arn:aws:iam::1234567890:role/cart'] },
      Selector: 'entity_name == cart',
      BearerToken: JSON.stringify(signedRequest),
    },
    close: () => server.close().closeAllConnections(),
  };
}

function signedToken(): { readonly jwt: string; readonly publicKey: string } {
  const { privateKey, publicKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const nowS = Math.floor(Date.now() / 1000);
  const parts = [{ alg: 'RS256' }, { sub: 'cart', iat: nowS, exp: nowS + 7_200 }];
  const text = parts.map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.');
  const jwt = `${text}.${sign('sha256', Buffer.from(text), privateKey).toString('base64url')}`;
  return { jwt, publicKey: String(publicKey.export({ type: 'spki', format: 'pem' })) };
}
