import type { AgentConfig } from '@tribune/config';
import { internalRpcFiles } from '@tribune/enrolment/server';
import { defaultIntentionOf } from '@tribune/model';
import { dnsOptionsOf } from '../options/dns-options';

type Flags = Readonly<Record<string, string | number | boolean>>;
const argumentsOf = (flags: Flags): string[] => Object.entries(flags).map(([name, value]) => `--${name}=${value}`);

/** @param sockets the paths where the process listens for the agent */
export function xdsArguments(config: AgentConfig, state: string, sockets: Record<'grpc' | 'tunnel', string>): string[] {
  const { domain, altDomain, settings } = dnsOptionsOf(config);
  return argumentsOf({
    ...tlsArguments(config),
    ...{ domain, 'alt-domain': altDomain, recursors: settings.recursors.join(',') },
    datacenter: config.datacenter,
    'primary-datacenter': config.primaryDatacenter,
    'default-intention-policy': defaultIntentionOf(config),
    'state-address': state,
    'grpc-address': `unix:${sockets.grpc}`,
    'tunnel-path': sockets.tunnel,
    'admin-address': '127.0.0.1:0',
    'log-level': config.log.level,
    'log-json': config.log.json,
  });
}

/** The worker restarts when a reload changes these. A new log level is not worth the reconnection of its proxies. */
export const xdsSettings = (config: AgentConfig): string => JSON.stringify([tlsArguments(config), config.dnsRecursors]);

/** On a server, for its RPC port. The services of one agent talk on loopback, in plain text. */
function tlsArguments(config: AgentConfig): Flags {
  if (config.mode !== 'server') return {};
  const tls = internalRpcFiles(config);
  return {
    'tls-ca-file': tls.caFile,
    'tls-ca-path': tls.caPath,
    'tls-cert-file': tls.certFile,
    'tls-key-file': tls.keyFile,
    'tls-verify-incoming': tls.verifyIncoming,
    'tls-verify-outgoing': tls.verifyOutgoing,
    'tls-verify-server-hostname': tls.verifyServerHostname,
    'tls-server-name': tls.serverName,
    'tls-min-version': tls.minVersion,
    'tls-cipher-suites': tls.cipherSuites.join(','),
    'tls-ecdh-curves': tls.ecdhCurves.join(','),
    'tls-local': false,
  };
}
