import { X509Certificate } from 'node:crypto';
import { messageOf } from '@tribune/platform';
import { RpcStatus } from '@tribune/protocol';
import { statusOf } from './dialing';

/** Whom this cluster trusts for a peer, at a time. */
export interface KnownAuthorities {
  /** PEM. */
  readonly authorities: readonly string[];
  /** Milliseconds since the Unix epoch. */
  readonly nowMs: number;
}

/** What an operator has to do before there can be a stream again; undefined if it comes back by itself. */
export function adviceFor(error: unknown, known: KnownAuthorities): string | undefined {
  const code = statusOf(error);
  if (code === RpcStatus.PERMISSION_DENIED) return 'the peer refuses the secret: use a new peering token of it';
  if (code === RpcStatus.INVALID_ARGUMENT)
    return 'the peer does not know this peering: delete it here, and use a new peering token';
  return certificateAdvice(error, known);
}

/** The same for a certificate that was refused. */
export function certificateAdvice(error: unknown, { authorities, nowMs }: KnownAuthorities): string | undefined {
  const text = messageOf(error);
  if (/certificate (has expired|is not yet valid)/i.test(text))
    return authorities.every((one) => Date.parse(new X509Certificate(one).validTo) < nowMs)
      ? 'the certificate authority of the peer has expired: when it has a new one, use a new peering token of it'
      : 'the certificate of the peer is not valid now: compare the clocks of both clusters, and look at the log of its servers';
  // Without a certificate for its peers, a server that starts says that it does not know the name.
  return /unable to (get|verify)|self.signed/i.test(text)
    ? 'the peer has another certificate authority than before: use a new peering token of it'
    : undefined;
}
