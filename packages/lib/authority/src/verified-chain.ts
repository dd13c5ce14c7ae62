import { judgeChain, type JudgedChain } from '@tribune/formats/x509';
import { formatTime } from '@tribune/http-api';
import { trustDomainOf, type CertificateRoot } from '@tribune/model';
import { CLOCK_SKEW_MS } from './mesh-certificate';
import type { RemoteRoot, SigningOrder } from './remote-authority';

type Root = Pick<CertificateRoot, 'certificate' | 'clusterId'>;

/** Throws unless verifiers with this root accept what the CA signs. */
export function verifiedChain(certificate: string, root: Root, nowMs: number): JudgedChain {
  const chain = judgeChain(certificate, root.certificate, trustDomainOf(root));
  if (chain.problem !== undefined) throw new Error(chain.problem);
  if (chain.untilMs <= nowMs)
    throw new Error(`a certificate of the CA's chain expired at ${formatTime(chain.untilMs)}: replace it`);
  return chain;
}

/** The same for a root from elsewhere, which may also have been prepared for a later day. */
export function verifiedRoot(root: Root, nowMs: number): JudgedChain {
  const chain = verifiedChain(root.certificate, root, nowMs);
  if (chain.fromMs > nowMs + CLOCK_SKEW_MS)
    throw new Error(`a certificate of the CA's chain is not valid before ${formatTime(chain.fromMs)}`);
  return chain;
}

/** Has a remote root sign an intermediate CA, within the limits of its own chain. Returns the certificate with that chain. */
export async function signedBy(remote: RemoteRoot, order: SigningOrder, nowMs: number): Promise<string> {
  const { untilMs, pathLength } = verifiedRoot({ ...order, certificate: remote.certificate }, nowMs);
  if (pathLength < 1)
    throw new Error("the CA's chain has the path length 0, but must sign an intermediate CA: use one with at least 1");
  const ttlMs = Math.min(order.ttlMs, untilMs - nowMs - CLOCK_SKEW_MS);
  if (ttlMs < 1_000) throw new Error(`the CA's chain expires at ${formatTime(untilMs)}: replace it`);
  const signed = await remote.sign({ ...order, ttlMs, pathLength: Math.min(order.pathLength, pathLength - 1) });
  return `${signed}\n${remote.certificate}`;
}
