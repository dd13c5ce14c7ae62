import { switchSpec, type OptionSpec } from '@tribune/formats/options';
import {
  hasEcdhCurve,
  isCipherSuite,
  messageOf,
  TLS_VERSIONS,
  tlsDefaults,
  TransportSecurity,
  usesTls,
  type Logger,
  type Security,
  type TlsSettings,
} from '@tribune/platform';

/** Each flag means what Consul's key of the same name does. */
export const tlsSpecs = {
  'tls-ca-file': { help: 'PEM file with the certificate authorities', default: '' },
  'tls-ca-path': { help: 'folder with files of certificate authorities', default: '' },
  'tls-cert-file': { help: 'PEM file with the certificate of this service', default: '' },
  'tls-key-file': { help: 'PEM file with its private key', default: '' },
  'tls-verify-incoming': switchSpec('true: clients need a certificate of the authorities'),
  'tls-verify-outgoing': switchSpec('true: use TLS to other services'),
  'tls-verify-server-hostname': switchSpec('true: their certificates must be for --tls-server-name'),
  'tls-server-name': { help: 'name in the certificates of servers', default: tlsDefaults.serverName },
  'tls-min-version': { help: 'the oldest version', default: tlsDefaults.minVersion, choices: TLS_VERSIONS },
  'tls-cipher-suites': { help: 'IANA names by comma; empty: the defaults', default: '' },
  'tls-ecdh-curves': { help: 'key exchanges by comma; empty: the defaults', default: '' },
  'tls-local': switchSpec('false: plain text between the services of one agent, on one machine', true),
} satisfies Record<string, OptionSpec>;

export type TlsFlags = Record<keyof typeof tlsSpecs, string>;

/** Protects the connections to servers, and to other services. Reads the files; SIGHUP reads them again. Throws when a flag or a file is wrong. */
export function serviceSecurity(flags: TlsFlags, logger: Logger): Record<'servers' | 'services', Security> {
  const settings = tlsSettingsOf(flags);
  if (!usesTls(settings)) return { servers: 'plain', services: 'plain' };
  const security = new TransportSecurity('internal_rpc', settings);
  process.on('SIGHUP', () => reload(security, logger));
  return { servers: security, services: flags['tls-local'] === 'false' ? 'plain' : security };
}

function reload(security: TransportSecurity, logger: Logger): void {
  try {
    security.prepareReload()();
    logger.info('certificates reloaded');
  } catch (error) {
    logger.error('certificates not reloaded, keeping the previous ones', { reason: messageOf(error) });
  }
}

export function tlsSettingsOf(flags: TlsFlags): TlsSettings {
  const names = (flag: keyof TlsFlags, isKnown: (name: string) => boolean): string[] => {
    const given = flags[flag].split(',').filter((name) => name !== '');
    const unknown = given.filter((name) => !isKnown(name));
    if (unknown.length > 0) throw new Error(`--${flag}: unknown ${unknown.join(', ')}`);
    return given;
  };
  const verifyServerHostname = flags['tls-verify-server-hostname'] === 'true';
  return {
    ...tlsDefaults,
    caFile: flags['tls-ca-file'],
    caPath: flags['tls-ca-path'],
    certFile: flags['tls-cert-file'],
    keyFile: flags['tls-key-file'],
    verifyIncoming: flags['tls-verify-incoming'] === 'true',
    // As in Consul: names can only be checked with TLS.
    verifyOutgoing: flags['tls-verify-outgoing'] === 'true' || verifyServerHostname,
    verifyServerHostname,
    serverName: flags['tls-server-name'],
    minVersion: flags['tls-min-version'] as TlsSettings['minVersion'],
    cipherSuites: names('tls-cipher-suites', isCipherSuite),
    ecdhCurves: names('tls-ecdh-curves', hasEcdhCurve),
  };
}
