import { X509Certificate } from 'node:crypto';
import { createSecureContext, type SecureContext, type SecureContextOptions } from 'node:tls';
import type { AnswerOf, HttpApi, OperationName, ParametersOf } from '@tribune/http-api';
import { addressOf } from '@tribune/http-api/address';
import { follow, type FollowOptions } from '../http/follow';
import type { Json } from '../json/exact-json';
import { uriOf } from './spiffe';
import { trustAnchors } from '@tribune/platform';

/** The certificate of a service, and whose certificates it accepts. */
export interface Identity {
  readonly uri: string;
  readonly tls: SecureContextOptions;
  /** The same for new connections, read once: that takes as long as a handshake. */
  readonly context: SecureContext;
}

type Leaf = AnswerOf<HttpApi['GET /v1/agent/connect/ca/leaf/{service}']>;
type Roots = AnswerOf<HttpApi['GET /v1/agent/connect/ca/roots']>;

/** Calls `use` with the identity of the service, and with each later one, until the signal aborts. */
export async function followIdentity(
  service: string,
  options: FollowOptions,
  use: (identity: Identity) => void,
): Promise<void> {
  let leaf: Leaf | undefined;
  let roots: Roots | undefined;
  const tell = (): void => {
    if (leaf && roots) use(identityOf(leaf, roots));
  };
  await Promise.all([
    each('GET /v1/agent/connect/ca/leaf/{service}', { service }, options, (value) => {
      leaf = value;
      tell();
    }),
    each('GET /v1/agent/connect/ca/roots', {}, options, (value) => {
      roots = value;
      tell();
    }),
  ]);
}

async function each<Name extends OperationName>(
  name: Name,
  given: ParametersOf<Name>,
  options: FollowOptions,
  use: (value: AnswerOf<HttpApi[Name]>) => void,
): Promise<void> {
  const watched = { request: addressOf(name, given), shape: (answer: Json) => answer };
  for await (const { value } of follow(watched, options)) use(value as AnswerOf<HttpApi[Name]>);
}

function identityOf({ CertPEM, PrivateKeyPEM }: Leaf, { Roots }: Roots): Identity {
  const ca = trustAnchors(Roots.map(({ RootCert }) => RootCert));
  const tls = { cert: CertPEM, key: PrivateKeyPEM, ca, minVersion: 'TLSv1.2' } as const;
  return { uri: uriOf(new X509Certificate(CertPEM)) ?? '', tls, context: createSecureContext(tls) };
}
