import { X509Certificate } from 'node:crypto';
import type { TLSSocket } from 'node:tls';
import { certificateText, systemClock, tlsReason, type TransportSecurity } from '@tribune/platform';

/** These alerts of a server are about the certificate of its client. */
const CERTIFICATE_ALERT = /ALERT_.*(CERTIFICATE|UNKNOWN_CA)/;
const CLOSED: ReadonlySet<string> = new Set(['ECONNRESET', 'EPIPE']);

/**
 * Reports to `security` if an outgoing connection fails because of a certificate. A server on Node sends no alert: it completes the
 * handshake, and closes the connection before its first byte of HTTP/2.
 */
export function reportFailures(socket: TLSSocket, peer: string, security: TransportSecurity): void {
  const own = security.dialedKeyPair?.certificate;
  let presented: Buffer | undefined;
  let isShaken = false;
  let isReported = false;
  const refusedOwn = (alert?: string): void => {
    if (isReported || socket.bytesRead > 0) return;
    isReported = true;
    security.reportFailure({ refused: 'own', peer, reason: refusalOf(own, alert) });
  };
  // Node checks the server's certificate at this event, and discards it with the socket.
  socket.prependOnceListener('secure', () => (presented = socket.getPeerCertificate().raw));
  socket.once('secureConnect', () => (isShaken = true));
  socket.once('end', () => isShaken && refusedOwn());
  socket.once('error', (error: NodeJS.ErrnoException) => {
    const { code = '', message } = error;
    if (CERTIFICATE_ALERT.test(code)) return refusedOwn(tlsReason(error));
    if (isShaken) return CLOSED.has(code) ? refusedOwn() : undefined;
    if (!socket.authorizationError || !presented) return;
    const reason = `the server's certificate is not valid: ${message} (${certificateText(presented)})`;
    security.reportFailure({
      refused: 'server',
      peer,
      reason,
      ...(code === 'CERT_HAS_EXPIRED' && { isServerExpired: true }),
    });
  });
}

function refusalOf(own: string | undefined, alert: string | undefined): string {
  if (own === undefined) return 'the server has refused this agent, which has no certificate';
  const why = alert ?? likelyReason(new X509Certificate(own));
  const doubt = alert ? '' : '; a server that is starting or stopping can also cause this';
  return `the server has refused this agent's certificate: ${why} (${certificateText(own)})${doubt}`;
}

export function likelyReason({ validFrom, validTo }: X509Certificate, distrusted = 'the issuer'): string {
  const nowMs = systemClock.wallMs();
  if (nowMs > Date.parse(validTo)) return 'it has expired';
  return nowMs < Date.parse(validFrom) ? 'it is not valid yet' : `probably it does not trust ${distrusted}`;
}
