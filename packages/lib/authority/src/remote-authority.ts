import type { AuthorityConfiguration, SigningAuthority } from '@tribune/model';

/** What the certificates of authorities say. */
export interface RootNames {
  readonly commonName: string;
  readonly uri: string;
  /** Of the trust domain. */
  readonly clusterId: string;
}

export interface SigningOrder extends RootNames {
  /** PKCS #10, in PEM. */
  readonly csr: string;
  readonly ttlMs: number;
  /** How many CAs may follow the new one. */
  readonly pathLength: number;
}

/** A CA whose key another program keeps. */
export interface RemoteRoot {
  /** PEM: its certificate, followed by its issuers as far as the program knows them. */
  readonly certificate: string;
  /** Returns the certificate of an intermediate CA, in PEM. */
  readonly sign: (order: SigningOrder) => Promise<string>;
}

export interface RemoteAccess {
  /** A root is created if there is none. */
  readonly mayCreate: boolean;
  /** This process is no server, so it must not use up a secret that a server will need. */
  readonly sparesSecrets?: boolean | undefined;
  /** What the server's own files configure. Unlike the stored configuration, no token can change it. */
  readonly initial?: Pick<AuthorityConfiguration, 'provider' | 'config'> | undefined;
}

/** The program can be used, but has no root, and none was to be created. */
export class MissingRoot extends Error {}

/** The root was read, but a signature would have needed a secret that was to be spared. */
export class SkippedLogin extends Error {}

/** Another program that keeps the key of the root. */
export interface RemoteProvider {
  readonly name: NonNullable<SigningAuthority['provider']>;
  /** In the names of its roots. */
  readonly title: string;
  readonly open: (
    config: AuthorityConfiguration['config'],
    names: RootNames,
    access: RemoteAccess,
  ) => Promise<RemoteRoot>;
}

/** Each is loaded when it is needed. Undefined: the servers keep the root themselves. */
export function remoteProvider(name: string): RemoteProvider | undefined {
  switch (name) {
    case 'vault':
      return (require('./vault/vault-authority') as typeof import('./vault/vault-authority')).vaultProvider;
    case 'aws-pca':
      return (require('./aws/aws-authority') as typeof import('./aws/aws-authority')).awsProvider;
    default:
      return undefined;
  }
}
