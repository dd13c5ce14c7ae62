import type { X509Certificate } from 'node:crypto';
import { connect } from 'node:tls';
import { printIntroduction, type Introduction, type InvitationText } from '@tribune/acl';
import { pinOf } from '@tribune/authority/cluster';
import type { Welcome } from '@tribune/model';
import { chainOf, messageOf, splitHostPort, TransportSecurity } from '@tribune/platform';
import { connectEnrolment, permissionDeniedReason } from '@tribune/protocol';

export interface Applicant extends Omit<Introduction, 'secret'> {
  readonly node: string;
}

/** A `foreign` server has no certificate of the pinned CA, and was told nothing. */
export type JoinAnswer =
  | { readonly kind: 'welcome'; readonly welcome: Welcome; readonly authorities: readonly string[] }
  | { readonly kind: 'refused' | 'foreign' | 'unavailable'; readonly reason: string };

const HANDSHAKE_MS = 5_000;
const HTTP2_PREFACE = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';

/** Asks one server of an invitation. The secret is sent only to a server whose certificate comes from the pinned CA. */
export async function askToJoin(
  invitation: InvitationText,
  address: string,
  applicant: Applicant,
): Promise<JoinAnswer> {
  try {
    const pinned = await pinnedCertificate(address, invitation);
    if (!pinned) return { kind: 'foreign', reason: 'its certificate is not from the CA that the invitation names' };
    const security = TransportSecurity.trusting('internal_rpc', [pinned.toString()], invitation.serverName);
    return await configure({ address, security }, { ...applicant, secret: invitation.secret });
  } catch (error) {
    const reason = permissionDeniedReason(error);
    return reason === undefined ? { kind: 'unavailable', reason: messageOf(error) } : { kind: 'refused', reason };
  }
}

/** Nothing is told or believed here: the next connection verifies that the server's certificate leads to the pinned one. */
function pinnedCertificate(address: string, { serverName, pin }: InvitationText): Promise<X509Certificate | undefined> {
  return new Promise((resolve, reject) => {
    const socket = connect({
      ...splitHostPort(address)!,
      servername: serverName,
      ALPNProtocols: ['h2'],
      rejectUnauthorized: false,
    });
    socket.setTimeout(HANDSHAKE_MS, () => socket.destroy(new Error('no response')));
    socket.on('error', reject).once('secureConnect', () => {
      const pinned = chainOf(socket).find(({ raw }) => pinOf(raw) === pin);
      resolve(pinned);
      // A server reports that a client refuses its certificate if that client keeps closing connections without a word.
      socket.end(pinned ? HTTP2_PREFACE : '').resume();
    });
  });
}

async function configure(
  server: { readonly address: string; readonly security: TransportSecurity },
  { node, ...introduction }: Applicant & Introduction,
): Promise<JoinAnswer> {
  let handshake: string | undefined;
  server.security.followFailures(({ reason }) => (handshake = reason));
  const api = connectEnrolment(server);
  try {
    const request = { node, datacenter: '', publicKey: '', dnsNames: [], ipAddresses: [] };
    const { settings, certificate } = await api.configure(printIntroduction(introduction), request);
    return { kind: 'welcome', welcome: JSON.parse(settings) as Welcome, authorities: certificate.authorities };
  } catch (error) {
    if (handshake !== undefined) return { kind: 'foreign', reason: handshake };
    if (permissionDeniedReason(error) !== undefined) throw error;
    return { kind: 'unavailable', reason: (error as { readonly details?: string }).details ?? messageOf(error) };
  } finally {
    api.close();
  }
}
