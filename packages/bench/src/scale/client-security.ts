import { readFileSync } from 'node:fs';
import { checkServerIdentity, createSecureContext } from 'node:tls';
import { credentials } from '@grpc/grpc-js';
import type { Security } from '@tribune/platform';
import { certificatesOf, SERVER_NAME, type Plan } from './plan';

/**
 * Mutual TLS with the certificate of a client agent. Channels also accept the credentials of grpc-js, which are used here because
 * `TransportSecurity` parses its key for each connection: that would be a third of the work of a zone.
 */
export function clientSecurity(plan: Plan): Security {
  const { ca_file, cert_file, key_file } = certificatesOf(plan, 'client');
  const [ca, cert, key] = [ca_file, cert_file, key_file].map((file) => readFileSync(file));
  return credentials.createFromSecureContext(createSecureContext({ ca, cert, key }), {
    checkServerIdentity: (_, certificate) => checkServerIdentity(SERVER_NAME, certificate),
  }) as unknown as Security;
}
