import type { AgentConfig } from '@tribune/config';
import {
  systemClock,
  tlsDefaults,
  TransportSecurity,
  usesTls,
  type Clock,
  type HandshakeFailure,
  type HeldCertificate,
  type IssuedCertificate,
  type Logger,
  type Readiness,
  type Security,
  type TlsSettings,
} from '@tribune/platform';
import { FailingPeers, type CertificateProblem } from './certificate-problems';
import { hasServerCertificate } from './server-trust';

type Tls = AgentConfig['tls'];
type Settings = Pick<AgentConfig, 'tls' | 'https' | 'grpcTls'> & {
  readonly mode?: AgentConfig['mode'];
  readonly pieces?: AgentConfig['pieces'];
  readonly certificateAuthority?: AgentConfig['certificateAuthority'];
  readonly telemetry: Pick<AgentConfig['telemetry'], 'expiryWarnings'>;
};
const PROTOCOLS = { internalRpc: 'internal_rpc', https: 'https', grpc: 'grpc' } as const;
/** Connections are retried all the time, so failed handshakes are logged only this often. */
const FAILURE_LOG_MS = 10_000;
/** A failure that was not repeated in this time no longer explains anything. */
const FAILURE_KEPT_MS = 120_000;
/** A link tries again about every second, so a refusal that is older than this has ended. */
const REFUSAL_MS = 5_000;

/** How the agent's connections are protected, by protocol. */
export class AgentSecurity {
  readonly internalRpc: Security;
  readonly https: Security;
  readonly grpc: Security;
  /** Peered clusters reach a server by a certificate of its own authority, whatever `tls.grpc` says. */
  readonly peering: TransportSecurity | undefined;
  /** The last certificate that servers have issued. */
  issued: IssuedCertificate | undefined;
  /** The certificate for peered clusters, where it differs from that for agents. */
  issuedForPeers: IssuedCertificate | undefined;
  private readonly followers = new Set<() => void>();
  private readonly hasClusterCa: boolean;
  private readonly hasServerCertificate: boolean;
  private warnings: Settings['telemetry']['expiryWarnings'];
  private failure: (HandshakeFailure & { readonly atMs: number }) | undefined;
  private readonly failingPeers: FailingPeers;
  /** The last reload has refused the files, with which the next start would then fail or be cut off. */
  private areFilesRefused = false;
  private readonly loggedAtMs = { own: -Infinity, server: -Infinity };

  /** Throws when a file is missing or wrong. */
  constructor(
    { tls, https, grpcTls, telemetry, mode, pieces, certificateAuthority }: Settings,
    private readonly logger: Logger,
    private readonly clock: Clock = systemClock,
  ) {
    this.failingPeers = new FailingPeers(clock);
    this.internalRpc = securityOf('internalRpc', tls);
    this.https = https.length > 0 ? securityOf('https', tls) : 'plain';
    this.grpc = grpcTls.length > 0 ? securityOf('grpc', tls) : 'plain';
    const isPeer = mode === 'server' && certificateAuthority !== undefined && this.grpc !== 'plain';
    this.hasClusterCa = tls.internalRpc.followsIssuer === true;
    if (isPeer)
      this.peering = tls.grpc.takesIssued && !this.hasClusterCa ? (this.grpc as TransportSecurity) : issuedOnly();
    for (const one of this.all()) one.followFailures((failure) => this.noteFailure(one.protocol, failure));
    this.warnings = telemetry.expiryWarnings;
    this.hasServerCertificate = hasServerCertificate({ mode, pieces });
    this.warnOfExpiry();
    this.warnOfDistrust();
  }

  /** Reads the files again. Throws if one is wrong; the certificates in use then stay. */
  reload(settings: Settings): void {
    this.prepareReload(settings)();
  }

  prepareReload({ tls, https, grpcTls, telemetry }: Settings): () => void {
    const names = [
      'internalRpc' as const,
      ...(https.length > 0 ? ['https' as const] : []),
      ...(grpcTls.length > 0 ? ['grpc' as const] : []),
    ];
    this.areFilesRefused = true;
    const changes = names.map((name) => {
      const security = this[name];
      return security === 'plain'
        ? () => undefined
        : security.prepareReload(tls[name], name === 'internalRpc' && this.hasServerCertificate);
    });
    this.areFilesRefused = false;
    return () => {
      for (const apply of changes) apply();
      for (const name of names) this.warnOfRestart(name, tls[name]);
      // A listener that now has `use_auto_cert` must not wait for the next renewal.
      if (this.issued) for (const one of this.takers()) one.useIssued(this.issued);
      this.failure = undefined;
      this.warnings = telemetry.expiryWarnings;
      this.warnOfExpiry();
      this.warnOfDistrust();
    };
  }

  /** When the certificate for other agents expires; undefined: there is none. Unix time in milliseconds. */
  get expiryMs(): number | undefined {
    return this.internalRpc === 'plain' ? undefined : this.internalRpc.expiryMs;
  }

  /** For each protocol and source, the certificate that expires first. */
  get certificates(): readonly (HeldCertificate & { readonly protocol: string })[] {
    return this.all().flatMap(({ protocol, certificates }) => certificates.map((one) => ({ protocol, ...one })));
  }

  get problems(): readonly CertificateProblem[] {
    const own = [this.areFilesRefused && 'files_refused', this.distrust !== undefined && 'not_trusted'] as const;
    return [...own.flatMap((problem) => (problem ? [{ problem, peer: '' }] : [])), ...this.failingPeers.problems];
  }

  /**
   * Whether certificates keep this agent from servers that others can probably use. A program without any certificate is not meant
   * to reach them, such as a gateway that has its answers from the `catalog-api` beside it.
   */
  get isRefused(): boolean {
    const { failure, internalRpc } = this;
    if (!failure || this.clock.monotonicMs() - failure.atMs > REFUSAL_MS) return false;
    if (internalRpc === 'plain' || !internalRpc.dialedKeyPair) return false;
    return failure.refused === 'own' || (failure.refused === 'server' && !failure.isServerExpired);
  }

  /** Adds a recent failure of a handshake to the reason why the agent is not ready. */
  explain(readiness: Readiness): Readiness {
    const { failure } = this;
    if (readiness.ready || !failure || this.clock.monotonicMs() - failure.atMs > FAILURE_KEPT_MS) return readiness;
    return { ready: false, reason: `${readiness.reason}; TLS with ${failure.peer}: ${failure.reason}` };
  }

  useIssued(issued: IssuedCertificate): void {
    this.failure = undefined;
    this.issued = issued;
    for (const security of this.takers()) security.useIssued(issued);
    for (const tell of this.followers) tell();
  }

  /** Takes a server's certificate from the mesh's CA. In a cluster with a CA of its own, only peered clusters get to see it. */
  useForPeers(issued: IssuedCertificate): void {
    if (!this.hasClusterCa) return this.useIssued(issued);
    this.issuedForPeers = issued;
    this.peering?.useIssued(issued);
    for (const tell of this.followers) tell();
  }

  /** Calls the listener after each certificate that servers issue. */
  followIssued(listener: () => void): void {
    this.followers.add(listener);
  }

  /** Also accepts clients with certificates of these authorities. PEM. */
  trust(authorities: readonly string[]): void {
    for (const security of this.all()) security.trust(authorities);
  }

  /** Closes the connections of clients whose certificates would now be refused. */
  closeUntrusted(): void {
    for (const security of this.all()) security.connections.closeUntrusted();
  }

  private takers(): readonly TransportSecurity[] {
    return this.all().filter((one) => one.settings.takesIssued && !(this.hasClusterCa && one === this.peering));
  }

  private all(): readonly TransportSecurity[] {
    const { internalRpc, https, grpc, peering = grpc } = this;
    return [...new Set([internalRpc, https, grpc, peering])].filter((one) => one !== 'plain');
  }

  /** Later, connections would fail with an error of OpenSSL only. Certificates that servers issue are renewed in time. */
  warnOfExpiry(): void {
    if (!this.warnings) return;
    const { criticalMs, warningMs } = this.warnings;
    for (const { protocol, source, subject, expiryMs } of this.certificates) {
      const leftMs = expiryMs - this.clock.wallMs();
      if (source === 'issued' || leftMs > Math.max(warningMs, criticalMs)) continue;
      const message = leftMs <= 0 ? 'the certificate has expired' : 'the certificate expires soon';
      const fields = { protocol, source, subject, expires: new Date(expiryMs).toISOString() };
      if (leftMs <= criticalMs) this.logger.error(message, fields);
      else this.logger.warn(message, fields);
    }
  }

  private get distrust(): string | undefined {
    return this.hasServerCertificate && this.internalRpc !== 'plain' ? this.internalRpc.distrust : undefined;
  }

  /** The server starts nevertheless, because it may be the only one, or the others may trust more authorities. */
  private warnOfDistrust(): void {
    const reason = this.distrust;
    if (reason !== undefined)
      this.logger.error('the certificate is not trusted', { protocol: PROTOCOLS.internalRpc, reason });
  }

  /** Listeners log the clients that they refuse. */
  private noteFailure(protocol: string, failure: HandshakeFailure): void {
    this.failingPeers.note(failure);
    const { refused, peer, reason } = failure;
    const atMs = this.clock.monotonicMs();
    const known = this.failure;
    // A server only guesses why a client has left, so that replaces no recent failure with a known reason.
    const isKnown = known !== undefined && known.refused !== 'served' && atMs - known.atMs <= FAILURE_KEPT_MS;
    if (refused !== 'served' || !isKnown) this.failure = { ...failure, atMs };
    if (refused === 'client' || refused === 'served' || atMs - this.loggedAtMs[refused] < FAILURE_LOG_MS) return;
    this.loggedAtMs[refused] = atMs;
    this.logger.error('TLS handshake failed', { protocol, server: peer, reason });
  }

  private warnOfRestart(name: keyof Tls, next: TlsSettings): void {
    if (usesTls(next) === (this[name] === 'plain'))
      this.logger.warn('to switch TLS on or off needs a restart', { protocol: PROTOCOLS[name] });
  }
}

const issuedOnly = (): TransportSecurity => new TransportSecurity('grpc', { ...tlsDefaults, takesIssued: true });

const securityOf = (name: keyof Tls, tls: Tls): Security =>
  usesTls(tls[name]) ? new TransportSecurity(PROTOCOLS[name], tls[name]) : 'plain';
