import type { AuthorityConfiguration } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';

/** What a certificate of the service mesh is to contain. */
export interface LeafRequest {
  /** The name of a service, also that of a gateway; '' for mesh gateways, which have one identity in a datacenter. */
  readonly service: StoredName;
  /** PEM. The private key stays where it is used. */
  readonly publicKey: string;
  /** Names by which clients outside the mesh reach a gateway. */
  readonly dnsNames: readonly string[];
}

export interface IssuedLeaf {
  /** PEM: the certificate, and those between it and a root. */
  readonly certificate: string;
  /** The root for which it was issued. */
  readonly rootId: string;
  /** The revision of the server's state. */
  readonly revision: number;
}

/** The authority of another datacenter asks for its certificate. */
export interface IntermediateRequest {
  readonly datacenter: string;
  /** PEM. A signing request for the key may follow, which Vault and AWS need. */
  readonly publicKey: string;
}

export interface IssuedIntermediate {
  /** Names the trust domain. */
  readonly clusterId: string;
  /** PEM. */
  readonly certificate: string;
}

export type ShownConfiguration = Pick<AuthorityConfiguration, 'provider' | 'config' | 'forceWithoutCrossSigning'> & {
  readonly createIndex: number;
  readonly modifyIndex: number;
};

export type GivenConfiguration = Omit<ShownConfiguration, 'createIndex'>;

/**
 * `authority.v1`: the certificate authority of the service mesh, on every server. In-process object or {@link connectAuthority}. Failures
 * are {@link ApiError}s; `RESOURCE_EXHAUSTED`: too many certificates at the same time, ask again later.
 */
export interface AuthorityApi {
  /** The token needs write access to the service, or to the mesh for a mesh gateway. */
  signLeaf(request: LeafRequest, token: string): Promise<IssuedLeaf>;
  /** `request`: PKCS #10, PEM. It names the service, agent or gateway, to which the token needs write access. PEM. */
  signRequest(request: string, token: string): Promise<string>;
  /** Not in a secondary datacenter. Who may write to access control can get every other right, too. */
  signIntermediate(request: IntermediateRequest, token: string): Promise<IssuedIntermediate>;
  /** As it may contain a private key, the token needs write access to `operator`. */
  configuration(token: string): Promise<ShownConfiguration>;
  /**
   * Resolves when it is in use. Another key replaces the root: all certificates are renewed, and both roots are trusted meanwhile.
   * `modifyIndex`: only if the present configuration has this one; 0: in any case.
   */
  configure(configuration: GivenConfiguration, token: string): Promise<void>;
}
