import type { AgentConfig } from '@tribune/config';
import { TransportSecurity, usesTls, type Logger, type Security } from '@tribune/platform';

type Settings = Pick<AgentConfig, 'tls' | 'keys'>;

/** The authorities and the certificate of checks with `enable_agent_tls_for_checks`. */
export interface CheckTls {
  readonly current: () => ReturnType<TransportSecurity['clientOptions']>;
  /** Throws if a file is wrong. Nothing changes before the result is called. */
  prepareReload(next: Settings): (() => void) | undefined;
}

/** Checks use what `tls.internal_rpc` has. If it has no certificate, `tls.https` supplies what it lacks, also without an HTTPS port. */
export function checkTlsOf({ tls, keys }: Settings, internalRpc: Security, logger: Logger): CheckTls | undefined {
  if (!keys.enable_agent_tls_for_checks) return undefined;
  const rpc = internalRpc === 'plain' ? undefined : internalRpc;
  const hasCertificate = rpc?.dialedKeyPair !== undefined || tls.internalRpc.takesIssued;
  const https = !hasCertificate && usesTls(tls.https) ? new TransportSecurity('https', tls.https) : undefined;
  if (!rpc && !https) {
    logger.warn('enable_agent_tls_for_checks has no effect, because neither tls.internal_rpc nor tls.https has files');
    return undefined;
  }
  return {
    current: () => ({ ...https?.clientOptions(), ...rpc?.clientOptions() }),
    prepareReload: (next) => https?.prepareReload(next.tls.https),
  };
}
