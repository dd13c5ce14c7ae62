import type { Metrics } from '@tribune/platform';
import type { AgentSecurity } from './security';

/** The series are absent without a certificate. */
export function certificateMetric(
  metrics: Metrics,
  security: Pick<AgentSecurity, 'expiryMs' | 'certificates' | 'problems' | 'issued'>,
): void {
  // A process that gets no certificates, such as that of gossip, does not learn of a rotation.
  const known = (): AgentSecurity['certificates'] =>
    security.certificates.filter(({ source }) => source !== 'cluster_ca' || security.issued);
  metrics.computed(
    'tribune_launcher_certificate_expiry_timestamp_seconds',
    'When the certificate of this agent expires',
    () => (security.expiryMs === undefined ? [] : [[{}, security.expiryMs / 1000]]),
  );
  metrics.computed(
    'tribune_launcher_certificate_source_expiry_timestamp_seconds',
    'When the first certificate of a source expires: cert_file, ca_file, cluster_ca, or issued by the servers',
    () => known().map(({ expiryMs, ...labels }) => [labels, expiryMs / 1000] as const),
    ['protocol', 'source', 'subject'],
  );
  metrics.computed(
    'tribune_launcher_certificate_problem',
    '1 for each reason why a certificate of this agent, or of a server that it dials, is not accepted',
    () => security.problems.map((labels) => [labels, 1] as const),
    ['problem', 'peer'],
  );
}
