import { storedRoots } from '@tribune/authority';
import type { AgentConfig } from '@tribune/config';
import type { CertificateRoot } from '@tribune/model';
import type { View } from '@tribune/state-store';

interface Trust {
  trust(authorities: readonly string[]): void;
  closeUntrusted(): void;
}

export const issuesCertificates = ({ autoEncrypt, autoConfig }: AgentConfig): boolean =>
  autoEncrypt.allowTls || autoConfig.authorization !== undefined;

/** Agents with certificates of the service mesh can connect as soon as its authority exists, and lose their connections with its root. */
export function trustIssued(config: AgentConfig, view: View, security: Trust): () => void {
  if (!issuesCertificates(config) || config.keys.cluster_ca) return () => undefined;
  let known: readonly CertificateRoot[] = [];
  const update = (): void => {
    const roots = storedRoots(view);
    security.trust(roots.map(({ certificate }) => certificate));
    if (hasRevoked(known, roots)) security.closeUntrusted();
    known = roots;
  };
  update();
  return view.follow((_revision, deltas) => deltas.length > 0 && update(), ['entries']);
}

/** Connections outlast their certificates, so they stay open when a root ends days after it has cross-signed its successor. */
function hasRevoked(before: readonly CertificateRoot[], now: readonly CertificateRoot[]): boolean {
  const isCrossSigned = now.some(({ isActive, intermediates = [] }) => isActive && intermediates.length > 0);
  return before.some(({ id, isActive }) => (isActive || !isCrossSigned) && !now.some((root) => root.id === id));
}

/** PEM. */
export const rootsOf = (view: Pick<View, 'tables'>): readonly string[] =>
  storedRoots(view).map(({ certificate }) => certificate);
