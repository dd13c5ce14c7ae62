/** What a certificate for a client agent is to contain. */
export interface CertificateRequest {
  readonly datacenter: string;
  readonly node: string;
  /** The admin partition of the agent. Absent or '' stands for `default`. */
  readonly partition?: string;
  /** PEM. */
  readonly publicKey: string;
  /** Besides localhost, 127.0.0.1 and ::1. */
  readonly dnsNames: readonly string[];
  readonly ipAddresses: readonly string[];
}

/** A certificate that the servers have issued, and whom to trust. PEM. */
export interface EnrolmentCertificate {
  readonly certificate: string;
  /** The authorities of the service mesh, one of which has issued the certificate. */
  readonly roots: readonly string[];
  /** The authorities of the servers' own certificates. */
  readonly authorities: readonly string[];
  readonly verifyServerHostname: boolean;
}

export interface EnrolmentConfiguration {
  readonly certificate: EnrolmentCertificate;
  /** JSON object with keys of the agent's configuration files, or the `Welcome` for an invitation. Contains secrets. */
  readonly settings: string;
}

/** `enrolment.v1`: how a client agent gets its first certificate and its configuration from the servers. */
export interface EnrolmentApi {
  /** For `auto_encrypt`. The token needs write access to the node. */
  sign(request: CertificateRequest, token: string): Promise<EnrolmentCertificate>;
  /**
   * For `auto_config`, whose intro token is a JSON Web Token of another system, and for `tribune cluster join`, whose token has an
   * invitation. The service adds the caller's `address`.
   */
  configure(introToken: string, request: CertificateRequest, address?: string): Promise<EnrolmentConfiguration>;
}
