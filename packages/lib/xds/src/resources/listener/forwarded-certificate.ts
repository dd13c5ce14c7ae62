import type { Peer } from '@tribune/mesh';
import type { Message } from '../message';

const HEADER = 'x-forwarded-client-cert';

/** The header `x-forwarded-client-cert` tells who calls. */
export const forwardedCertificate = (policy: 'APPEND_FORWARD' | 'SANITIZE_SET'): Message => ({
  forwardClientCertDetails: policy,
  setCurrentClientCertDetails: { subject: true, cert: true, chain: true, dns: true, uri: true },
});

/** Who calls a service. */
interface Called {
  readonly callingPeers: readonly Peer[];
  /** Whether the service gets the header. */
  readonly isTold: boolean;
}

/** Rules for callers of peered clusters need the header that a mesh gateway has made, also where the service does not get it. */
export function tellingCallers({ callingPeers, isTold }: Called): Message {
  if (isTold) return forwardedCertificate('APPEND_FORWARD');
  return callingPeers.length > 0 ? { forwardClientCertDetails: 'FORWARD_ONLY' } : {};
}

/** What takes the header away behind the rules, as a part of routes. */
export const WITHOUT_CERTIFICATE: Message = { requestHeadersToRemove: [HEADER] };

export const untold = ({ callingPeers, isTold }: Called): Message =>
  isTold || callingPeers.length === 0 ? {} : WITHOUT_CERTIFICATE;
