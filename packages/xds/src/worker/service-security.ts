import type { OptionSpec } from '@tribune/formats/options';
import {
  CodedError,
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

/** Flags of every service that can run as a process of its own; each means what Consul's key of the same name does. */
export const tlsSpecs = {
  'tls-ca-file': { help: 'PEM file with the certificate authorities', default: '' },
  'tls-ca-path': { help: 'folder with files of certificate authorities', default: '' },
  'tls-cert-file': { help: 'PEM file with the certificate of this service', default: '' },
  'tls-key-file': { help: 'PEM file with its private key', default: '' },
  'tls-verify-incoming': { help: 'true: clients need a certificate of the authorities', default: 'false' },
  'tls-verify-outgoing': { help: 'true: use TLS to other services', default: 'false' },
  'tls-verify-server-hostname': { help: 'true: their certificates must be for --tls-server-name', default: 'false' },
  'tls-server-name': { help: 'name in the certificates of servers', default: tlsDefaults.serverName },
  'tls-min-version': { help: TLS_VERSIONS.join(', '), default: tlsDefaults.minVersion },
  'tls-cipher-suites': { help: 'IANA names by comma; empty: the defaults', default: '' },
  'tls-ecdh-curves': { help: 'key exchanges by comma; empty: the defaults', default: '' },
  'tls-local': { help: 'false: plain text between the services of one agent, on one machine', default: 'true' },
} satisfies Record<string, OptionSpec>;

export type TlsFlags = Record<keyof typeof tlsSpecs, string>;

export interface ServiceSecurity {
  /** To and of the servers. */
  readonly servers: Security;
  /** Among the other services. */
  readonly services: Security;
}

class TlsFlagsError extends CodedError<{ code: 'TLS_FLAGS_INVALID'; problems: readonly string[] }> {}

/** Reads the files; SIGHUP reads them again. Throws when a flag or a file is wrong. */
export function serviceSecurity(flags: TlsFlags, logger: Logger): ServiceSecurity {
  const settings = tlsSettingsOf(flags);
  if (!usesTls(settings)) return { servers: 'plain', services: 'plain' };
  const security = reloadedAtHangup(new TransportSecurity('internal_rpc', settings), logger);
  return { servers: security, services: flags['tls-local'] === 'false' ? 'plain' : security };
}

/** SIGHUP reads the files of the certificates again. */
export function reloadedAtHangup(security: TransportSecurity, logger: Logger): TransportSecurity {
  process.on('SIGHUP', () => reload(security, logger));
  return security;
}

function reload(security: TransportSecurity, logger: Logger): void {
  try {
    security.prepareReload()();
    logger.info('certificates reloaded');
  } catch (error) {
    logger.error('certificates not reloaded, keeping the previous ones', { reason: messageOf(error) });
  }
}

/** Reports all problems at once. */
export function tlsSettingsOf(flags: TlsFlags): TlsSettings {
  const problems: string[] = [];
  const flag = (name: keyof TlsFlags): boolean => {
    if (!['true', 'false'].includes(flags[name])) problems.push(`--${name} is "${flags[name]}", must be true or false`);
    return flags[name] === 'true';
  };
  const minVersion = TLS_VERSIONS.find((version) => version === flags['tls-min-version']);
  if (!minVersion)
    problems.push(`--tls-min-version is "${flags['tls-min-version']}", must be ${TLS_VERSIONS.join(', ')}`);
  const cipherSuites = flags['tls-cipher-suites'].split(',').filter((name) => name !== '');
  for (const name of cipherSuites)
    if (!isCipherSuite(name)) problems.push(`--tls-cipher-suites: unknown suite ${name}`);
  const ecdhCurves = flags['tls-ecdh-curves'].split(',').filter((name) => name !== '');
  for (const name of ecdhCurves) if (!hasEcdhCurve(name)) problems.push(`--tls-ecdh-curves: unknown curve ${name}`);
  flag('tls-local');
  const verifyServerHostname = flag('tls-verify-server-hostname');
  const settings: TlsSettings = {
    ...tlsDefaults,
    caFile: flags['tls-ca-file'],
    caPath: flags['tls-ca-path'],
    certFile: flags['tls-cert-file'],
    keyFile: flags['tls-key-file'],
    verifyIncoming: flag('tls-verify-incoming'),
    // As in Consul: names can only be checked with TLS.
    verifyOutgoing: flag('tls-verify-outgoing') || verifyServerHostname,
    verifyServerHostname,
    serverName: flags['tls-server-name'],
    minVersion: minVersion ?? tlsDefaults.minVersion,
    cipherSuites,
    ecdhCurves,
  };
  if (problems.length > 0) throw new TlsFlagsError({ code: 'TLS_FLAGS_INVALID', problems }, problems.join('\n'));
  return settings;
}
