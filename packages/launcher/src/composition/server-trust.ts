import type { AgentConfig } from '@tribune/config';

/**
 * Whether the certificate of `tls.internal_rpc` is a server's, which the same authorities verify elsewhere. Client agents and gateways
 * may have theirs from a CA that only the servers know.
 */
export const hasServerCertificate = ({ mode, pieces }: Partial<Pick<AgentConfig, 'mode' | 'pieces'>>): boolean =>
  mode === 'server' && pieces?.here.join() !== 'dns-gateway';
