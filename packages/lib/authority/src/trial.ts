import { authoritySettings, type AuthorityConfiguration, type CertificateRoot } from '@tribune/model';
import { judgedBy } from './issuing-chain';
import { MissingRoot } from './remote-authority';
import type { AuthorityPorts } from './root';

/**
 * Proves a primary datacenter's configuration: creates and verifies a CA as the leader would, and discards its key. Returns the root,
 * or nothing if that is yet to be created. Without a `clusterId`, the datacenter has never had a CA.
 */
export async function tryAuthority(
  { provider, config }: Pick<AuthorityConfiguration, 'provider' | 'config'>,
  clusterId: string | undefined,
  ports: AuthorityPorts,
): Promise<CertificateRoot | undefined> {
  if (provider === 'consul' && authoritySettings(config).rootCertificate === '') return undefined;
  const { createAuthority } = require('./root') as typeof import('./root');
  // A root names its trust domain, so it cannot be created before the leader has chosen one.
  const limited = clusterId ? ports : { ...ports, mayCreate: false };
  try {
    const { root, authority } = await createAuthority(
      { provider, config, generation: 0 },
      clusterId || ports.random.uuid(),
      limited,
    );
    const { constraintProblem } = judgedBy(root, authority.certificate);
    if (constraintProblem !== undefined) throw new Error(constraintProblem);
    return root;
  } catch (error) {
    if (error instanceof MissingRoot && !clusterId) return undefined;
    throw error;
  }
}
