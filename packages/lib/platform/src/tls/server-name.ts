import { isIP } from 'node:net';
import type * as TlsModule from 'node:tls';
import type { ConnectionOptions } from 'node:tls';

/**
 * Options of a TLS connection to `host` whose certificate must be for `name`; '' for `host` itself. An IP address is never sent as
 * server name (RFC 6066, 3), and Node 26 refuses it there: the certificate is compared with it all the same.
 */
export function expectedServer(name: string, host = ''): Pick<ConnectionOptions, 'servername' | 'checkServerIdentity'> {
  const expected = name || host.replace(/^\[|\]$/g, '');
  if (isIP(expected) === 0) return expected === '' ? {} : { servername: expected };
  // Loaded here, because it would add a tenth to the start of every command that uses plain HTTP.
  const { checkServerIdentity } = require('node:tls') as typeof TlsModule;
  return { servername: '', checkServerIdentity: (_, certificate) => checkServerIdentity(expected, certificate) };
}
