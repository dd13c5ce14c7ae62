import type { AgentConfig } from '@tribune/config';
import { CERTIFICATE_ROOT, type CertificateRoot } from '@tribune/model';
import type { View } from '@tribune/state-store';
import type { AgentSecurity } from '../composition/security';

export const issuesCertificates = ({ autoEncrypt, autoConfig }: AgentConfig): boolean =>
  autoEncrypt.allowTls || autoConfig.authorization !== undefined;

/** Agents with certificates of the service mesh can connect, as soon as its authority exists. */
export function trustIssued(config: AgentConfig, view: View, security: AgentSecurity): () => void {
  if (!issuesCertificates(config)) return () => undefined;
  const update = (): void => security.trust(rootsOf(view));
  update();
  return view.follow((_revision, deltas) => deltas.length > 0 && update(), ['entries']);
}

/** PEM. */
export const rootsOf = ({ tables }: Pick<View, 'tables'>): readonly string[] =>
  tables.entries.ofKind(CERTIFICATE_ROOT).map(({ value }) => (JSON.parse(value) as CertificateRoot).certificate);
