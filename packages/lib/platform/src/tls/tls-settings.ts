export const TLS_VERSIONS = ['TLSv1', 'TLSv1.1', 'TLSv1.2', 'TLSv1.3'] as const;
export type TlsVersion = (typeof TLS_VERSIONS)[number];

/** The settings of one protocol, as in Consul's `tls` stanza. Files are PEM; '' for none. */
export interface TlsSettings {
  readonly caFile: string;
  /** A folder with files of certificate authorities. Used without `caFile` only. */
  readonly caPath: string;
  readonly certFile: string;
  readonly keyFile: string;
  /** Clients need a certificate of the authorities, and plain text is refused. */
  readonly verifyIncoming: boolean;
  /** Connections to servers use TLS, and the servers need a certificate of the authorities. */
  readonly verifyOutgoing: boolean;
  /** A server's certificate must be valid for `serverName`. With `verifyIncoming`, others cannot act as a server. */
  readonly verifyServerHostname: boolean;
  readonly minVersion: TlsVersion;
  /** IANA names of suites for TLS 1.2 and earlier; none: the defaults. */
  readonly cipherSuites: readonly string[];
  /** Key exchanges that this Node has, the preferred one first; none: the defaults. */
  readonly ecdhCurves: readonly string[];
  /** `server.<datacenter>.<domain>` */
  readonly serverName: string;
  /** A client has this long to complete the handshake. Milliseconds. */
  readonly handshakeTimeoutMs: number;
  /** A certificate that the servers issue (`auto_encrypt`, `auto_config`) is used when there is no other. */
  readonly takesIssued: boolean;
  /** `caFile` is the agent's copy of the cluster's CA, so the authorities of an issued certificate replace it. @default false */
  readonly followsIssuer?: boolean;
}

/** Whether a protocol uses TLS at all. What is demanded without the files for it must fail, and not become plain text. */
export const usesTls = ({
  caFile,
  caPath,
  certFile,
  verifyIncoming,
  verifyOutgoing,
  takesIssued,
}: TlsSettings): boolean =>
  [caFile, caPath, certFile].some((file) => file !== '') || verifyIncoming || verifyOutgoing || takesIssued;

export const tlsDefaults: TlsSettings = {
  caFile: '',
  caPath: '',
  certFile: '',
  keyFile: '',
  verifyIncoming: false,
  verifyOutgoing: false,
  verifyServerHostname: false,
  minVersion: 'TLSv1.2',
  cipherSuites: [],
  ecdhCurves: [],
  serverName: 'server.dc1.consul',
  handshakeTimeoutMs: 5_000,
  takesIssued: false,
};
