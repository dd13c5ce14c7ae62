import { readFileSync } from 'node:fs';
import { createSecureContext } from 'node:tls';
import type { Security } from '@tribune/platform';
import { TlsCredentials } from '@tribune/protocol';
import { tlsPathsIn } from '@tribune/testkit';
import { KEY_EXCHANGE, type Plan } from './plan';

/**
 * Mutual TLS with the certificate of a client agent. To save the load generator's CPU time, the key is parsed only once, and the
 * servers' certificates are not verified. The servers notice no difference.
 */
export function clientSecurity(plan: Plan): Security {
  const { cert_file, key_file } = tlsPathsIn(plan.directory, 'client');
  const [cert, key] = [cert_file, key_file].map((file) => readFileSync(file));
  const secureContext = createSecureContext({ ca: [], cert, key, ecdhCurve: KEY_EXCHANGE });
  return new TlsCredentials(() => ({ secureContext, rejectUnauthorized: false })) as unknown as Security;
}
