import { X509Certificate } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { PeerCertificate, SecureContextOptions, TlsOptions, TLSSocket } from 'node:tls';
import { firstToExpire, type HandshakeFailure, type HeldCertificate } from './certificate-facts';
import { cipherList } from './cipher-suites';
import { OpenConnections } from './open-connections';
import { distrustOf } from './own-chain';
import { chainOf, isAnchored, parseAuthorities } from './peer-chain';
import { readTlsFiles, TlsError, type KeyPair, type TlsFiles } from './tls-files';
import { tlsDefaults, type TlsSettings } from './tls-settings';
import { trustAnchors } from './trust';
import { withinTimerRange } from '../clock/clock';
import { certificatesIn, leadsTo } from './chain';

/** What servers issue to a client agent (`auto_encrypt`, `auto_config`). PEM. */
export interface IssuedCertificate extends KeyPair {
  /** Of the service mesh, and further ones that the servers trust. */
  readonly authorities: readonly string[];
  /** Those among them that are in the servers' files. @default all */
  readonly serverAuthorities?: readonly string[];
  readonly verifyServerHostname: boolean;
}

export const serverAuthoritiesOf = ({ serverAuthorities, authorities }: IssuedCertificate): readonly string[] =>
  serverAuthorities?.length ? serverAuthorities : authorities;

/**
 * How one protocol (`internal_rpc`, `grpc` or `https`) protects its connections. Listeners and clients ask it for each new
 * connection, so changed certificates are used without interrupting open ones.
 */
export class TransportSecurity {
  readonly connections = new OpenConnections(() => this.authorities);
  private files: TlsFiles;
  private issued: IssuedCertificate | undefined;
  private trusted: readonly string[] = [];
  private readonly followers = new Set<() => void>();
  private readonly failureFollowers = new Set<(failure: HandshakeFailure) => void>();
  private held: readonly HeldCertificate[] | undefined;

  /** Throws a TlsError when the files are missing or wrong. */
  constructor(
    readonly protocol: string,
    private current: TlsSettings,
  ) {
    this.files = readTlsFiles(protocol, current);
  }

  /** For connections to servers whose authorities are known from elsewhere. PEM. */
  static trusting(protocol: string, authorities: readonly string[], serverName: string): TransportSecurity {
    const security = new TransportSecurity(protocol, { ...tlsDefaults, serverName, verifyServerHostname: true });
    security.files = { authorities, keyPair: undefined };
    security.current = { ...security.current, verifyOutgoing: true };
    return security;
  }

  get settings(): TlsSettings {
    return this.current;
  }

  /** Why the authorities of the files do not trust the certificate of the files, if they do not. */
  get distrust(): string | undefined {
    return distrustIn(this.files, this.current);
  }

  /**
   * Reads the files again. Throws if they are wrong; nothing changes before the result is called.
   *
   * @param needsOwnTrust the authorities must trust the certificate, unless the files that are in use have the same flaw
   */
  prepareReload(settings: TlsSettings = this.current, needsOwnTrust = false): () => void {
    const { protocol } = this;
    const files = readTlsFiles(protocol, settings);
    const distrust = needsOwnTrust ? distrustIn(files, settings) : undefined;
    if (distrust !== undefined && !(isDeepStrictEqual(files, this.files) && this.distrust !== undefined))
      throw new TlsError({ code: 'TLS_SETTINGS_INVALID', protocol }, `tls.${protocol}: ${distrust}`);
    return () => {
      this.files = files;
      this.current = settings;
      this.changed();
    };
  }

  /** Also trusts these authorities, in addition to those of the files. PEM. */
  trust(authorities: readonly string[]): void {
    if (isDeepStrictEqual(authorities, this.trusted)) return;
    this.trusted = authorities;
    this.changed();
  }

  useIssued(issued: IssuedCertificate): void {
    const former = this.issued?.certificate;
    this.issued = issued;
    this.changed();
    // After an ordinary rotation, a root stays among the authorities for longer than its certificates are valid.
    if (former && !issued.authorities.some((one) => leadsTo(former, one))) this.connections.closeUntrusted();
  }

  /** The same for servers with another name: those of another datacenter. */
  withServerName(serverName: string): TransportSecurity {
    const settings = (): TlsSettings => ({ ...this.current, serverName });
    return Object.create(this, { settings: { get: settings } }) as TransportSecurity;
  }

  /** The same for a listener that may have a client's certificate instead of a server's, as a DNS gateway does. */
  withAnyRole(): TransportSecurity {
    return Object.create(this, { verifiesServerName: { value: false } }) as TransportSecurity;
  }

  /** Calls `listener` after each change, until the result is called. */
  follow(listener: () => void): () => void {
    this.followers.add(listener);
    return () => void this.followers.delete(listener);
  }

  /** Listeners and clients report here when a handshake has failed because of a certificate. */
  reportFailure(failure: HandshakeFailure): void {
    for (const listener of this.failureFollowers) listener(failure);
  }

  followFailures(listener: (failure: HandshakeFailure) => void): void {
    this.failureFollowers.add(listener);
  }

  /**
   * For each source of certificates, the one that expires first. The cluster's former CAs do not count, and neither do the
   * cross-signatures after an issued certificate, because no renewal replaces them and their end interrupts nothing.
   */
  get certificates(): readonly HeldCertificate[] {
    const { files, issued, current } = this;
    return (this.held ??= [
      ...firstToExpire('cert_file', files.keyPair ? [files.keyPair.certificate] : []),
      ...(current.followsIssuer
        ? firstToExpire('cluster_ca', firstIn(this.ownAuthorities))
        : firstToExpire('ca_file', files.authorities)),
      ...firstToExpire('issued', issued ? firstIn([issued.certificate]) : []),
    ]);
  }

  /** Without a certificate, a listener can only accept plain text. */
  get hasCertificate(): boolean {
    return this.servedKeyPair !== undefined;
  }

  /** Whether connections to servers use TLS. */
  get dialsSecurely(): boolean {
    return this.current.verifyOutgoing || this.current.takesIssued;
  }

  get verifiesServerName(): boolean {
    return this.current.verifyServerHostname || this.issued?.verifyServerHostname === true;
  }

  /** Only a client with a server's certificate may act as a server. */
  get separatesRoles(): boolean {
    return this.current.verifyIncoming && this.verifiesServerName;
  }

  /** For `createServer` of `node:tls` and `node:https`. */
  serverOptions(): TlsOptions {
    const { verifyIncoming, handshakeTimeoutMs } = this.current;
    return {
      ...this.contextOptions(),
      requestCert: verifyIncoming,
      rejectUnauthorized: verifyIncoming,
      handshakeTimeout: withinTimerRange(handshakeTimeoutMs),
    };
  }

  /** For `setSecureContext` of a listening server. */
  contextOptions(): SecureContextOptions {
    const { minVersion, cipherSuites, ecdhCurves } = this.current;
    const ciphers = cipherList(cipherSuites);
    // OpenSSL 3 allows the signatures of TLS 1.0 and 1.1 at its lowest security level only.
    const isOld = minVersion === 'TLSv1' || minVersion === 'TLSv1.1';
    return {
      ...(this.authorities.length > 0 && { ca: trustAnchors(this.authorities) }),
      cert: this.servedKeyPair?.certificate,
      key: this.servedKeyPair?.privateKey,
      minVersion,
      ...(ecdhCurves.length > 0 && { ecdhCurve: ecdhCurves.join(':') }),
      ...(isOld ? { ciphers: `${ciphers ?? 'DEFAULT'}:@SECLEVEL=0` } : ciphers && { ciphers }),
    };
  }

  /** For connections to services that are not Tribune's. */
  clientOptions(authorities = this.authorities): Pick<SecureContextOptions, 'ca' | 'cert' | 'key'> {
    const { dialedKeyPair } = this;
    return {
      ...(authorities.length > 0 && { ca: trustAnchors(authorities) }),
      ...(dialedKeyPair && { cert: dialedKeyPair.certificate, key: dialedKeyPair.privateKey }),
    };
  }

  /** When the certificate of the files expires, as a wall time in milliseconds; undefined without one. */
  get expiryMs(): number | undefined {
    const { keyPair } = this.files;
    return keyPair && Date.parse(new X509Certificate(keyPair.certificate).validTo);
  }

  /** Whom this side trusts. PEM. */
  get authorities(): readonly string[] {
    if (this.current.followsIssuer) return this.ownAuthorities;
    return [...this.files.authorities, ...(this.issued?.authorities ?? []), ...this.trusted];
  }

  /** Who can vouch for a server. At a client agent, the mesh's roots cannot, because it learns only from a server that one has leaked. PEM. */
  get serverAuthorities(): readonly string[] {
    if (this.current.followsIssuer) return this.ownAuthorities;
    return [...this.files.authorities, ...(this.issued ? serverAuthoritiesOf(this.issued) : this.trusted)];
  }

  /** From `ca_file` or `ca_path`. PEM. */
  get ownAuthorities(): readonly string[] {
    return this.current.followsIssuer && this.issued ? this.issued.authorities : this.files.authorities;
  }

  /** The certificate with which this side connects to others. */
  get dialedKeyPair(): KeyPair | undefined {
    return this.issued ?? this.files.keyPair;
  }

  /**
   * Whether the client of a connection has a server's certificate, of this datacenter or of any. One from the mesh's CA is none, whatever names
   * it has: only the authorities of the files count.
   */
  isServer(socket: TLSSocket, datacenters: 'own' | 'any' = 'own'): boolean {
    const { serverName } = this.current;
    if (!mayName(socket.getPeerCertificate(), serverName)) return false;
    const chain = chainOf(socket);
    const [leaf] = chain;
    if (!leaf || !(datacenters === 'own' ? hasName(leaf, serverName) : hasNameLike(leaf, serverName))) return false;
    return isAnchored(chain, parseAuthorities(this.ownAuthorities));
  }

  private get servedKeyPair(): KeyPair | undefined {
    return this.files.keyPair ?? this.issued;
  }

  private changed(): void {
    this.held = undefined;
    for (const listener of [...this.followers]) listener();
  }
}

const firstIn = (texts: readonly string[]): readonly string[] => texts.flatMap(certificatesIn).slice(0, 1);

const distrustIn = ({ keyPair, authorities }: TlsFiles, settings: TlsSettings): string | undefined =>
  keyPair && distrustOf({ certificate: keyPair.certificate, authorities }, settings);

/** This rules out most certificates of client agents without parsing them, which takes a third as long as their handshake. */
function mayName({ subjectaltname = '' }: PeerCertificate, name: string): boolean {
  const names = subjectaltname.toLowerCase();
  return names.includes('*') || names.includes(name.toLowerCase().split('.')[0]!);
}

const hasName = (certificate: X509Certificate, name: string): boolean =>
  certificate.checkHost(name, { subject: 'never' }) !== undefined;

/** `server.dc1.consul`, with any datacenter. */
function hasNameLike({ subjectAltName = '' }: X509Certificate, name: string): boolean {
  const [role, , ...domain] = name.toLowerCase().split('.');
  return subjectAltName.split(', ').some((one) => {
    const [first, datacenter, ...rest] = one.toLowerCase().replace(/^dns:/, '').split('.');
    return first === role && datacenter !== undefined && rest.join('.') === domain.join('.');
  });
}

/** `'plain'`: no encryption. It must be written out, so that no listener and no client goes without TLS by accident. */
export type Security = TransportSecurity | 'plain';
