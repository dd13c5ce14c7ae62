import { X509Certificate } from 'node:crypto';
import {
  messageOf,
  serverAuthoritiesOf,
  sleep,
  TransportSecurity,
  type Clock,
  type IssuedCertificate,
  type Logger,
  type Random,
  type TlsSettings,
} from '@tribune/platform';
import {
  connectEnrolment,
  type CertificateRequest,
  type EnrolmentApi,
  type EnrolmentCertificate,
} from '@tribune/protocol';

export interface RequestOptions {
  /** Of `tls.internal_rpc`. */
  readonly tls: TlsSettings;
  readonly datacenter: string;
  readonly node: string;
  readonly partition?: string;
  readonly dnsNames: readonly string[];
  readonly ipAddresses: readonly string[];
}

export interface RequestCollaborators {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/** `host:port` of the servers. */
type ServersOf = () => Promise<readonly string[]>;

const RETRY_MS = 1_000;
const RETRY_MAX_MS = 30_000;

/** Asks the servers for certificates of this agent, one after the other until one answers. */
export class CertificateRequests {
  constructor(
    private readonly options: RequestOptions,
    private readonly collaborators: RequestCollaborators,
  ) {}

  /**
   * Repeats `call` until a server has answered. Rejects with the reason of `signal`. `previous` tells whom to trust besides the
   * configured authorities. If it has expired or is refused, the agent asks as it did the first time: without a certificate.
   */
  async ask<Answer extends { readonly certificate: EnrolmentCertificate }>(
    servers: ServersOf,
    signal: AbortSignal,
    call: (api: EnrolmentApi, request: CertificateRequest, hasCertificate: boolean) => Promise<Answer>,
    previous?: IssuedCertificate,
  ): Promise<{ readonly issued: IssuedCertificate; readonly answer: Answer }> {
    const { clock, random } = this.collaborators;
    const { newPrivateKey, publicKeyOf } = require('@tribune/formats/x509') as typeof import('@tribune/formats/x509');
    const privateKey = newPrivateKey();
    const { tls: _tls, ...names } = this.options;
    const request = { ...names, publicKey: publicKeyOf(privateKey) };
    for (let waitMs = RETRY_MS; ; waitMs = Math.min(waitMs * 2, RETRY_MAX_MS)) {
      const answer = await this.askOnce(await servers(), (api, has) => call(api, request, has), previous);
      if (answer) return { issued: issuedBy(answer.certificate, privateKey), answer };
      await sleep(clock, waitMs * (0.5 + random.next()), signal);
      signal.throwIfAborted();
    }
  }

  private async askOnce<Answer>(
    addresses: readonly string[],
    call: (api: EnrolmentApi, hasCertificate: boolean) => Promise<Answer>,
    previous: IssuedCertificate | undefined,
  ): Promise<Answer | undefined> {
    if (previous && expiryMs(previous) > this.collaborators.clock.wallMs()) {
      const security = this.security(previous);
      let isRefused = false;
      security.useIssued(previous);
      security.followFailures(({ refused }) => (isRefused ||= refused === 'own'));
      const answer = await this.askInTurn(addresses, security, (api) => call(api, true));
      if (answer || !isRefused) return answer;
    }
    return this.askInTurn(addresses, this.security(previous), (api) => call(api, false));
  }

  private async askInTurn<Answer>(
    addresses: readonly string[],
    security: TransportSecurity,
    call: (api: EnrolmentApi) => Promise<Answer>,
  ): Promise<Answer | undefined> {
    let handshake: string | undefined;
    security.followFailures(({ reason }) => (handshake = reason));
    for (const address of addresses) {
      handshake = undefined;
      const api = connectEnrolment({ address, security });
      try {
        return await call(api);
      } catch (error) {
        this.collaborators.logger.error('no certificate from a server', {
          address,
          reason: handshake ?? reasonOf(error),
        });
      } finally {
        api.close();
      }
    }
    return undefined;
  }

  private security(previous: IssuedCertificate | undefined): TransportSecurity {
    const { tls } = this.options;
    const verifyServerHostname = tls.verifyServerHostname || previous?.verifyServerHostname === true;
    const settings = { ...tls, certFile: '', keyFile: '', verifyIncoming: false, verifyServerHostname };
    const security = new TransportSecurity('internal_rpc', { ...settings, takesIssued: true, followsIssuer: false });
    if (previous) security.trust(serverAuthoritiesOf(previous));
    return security;
  }
}

function issuedBy(certificate: EnrolmentCertificate, privateKey: string): IssuedCertificate {
  return {
    certificate: certificate.certificate,
    privateKey,
    authorities: [...certificate.authorities, ...certificate.roots],
    serverAuthorities: certificate.authorities,
    verifyServerHostname: certificate.verifyServerHostname,
  };
}

export const expiryMs = ({ certificate }: Pick<IssuedCertificate, 'certificate'>): number =>
  Date.parse(new X509Certificate(certificate).validTo);

/** Of a call: what the server says, without the code. */
const reasonOf = (error: unknown): string => (error as { readonly details?: string }).details ?? messageOf(error);
