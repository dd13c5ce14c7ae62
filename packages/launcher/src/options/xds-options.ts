import type { AgentConfig } from '@tribune/config';
import { internalRpcFiles } from '@tribune/enrolment/server';
import { defaultIntentionOf, isAllowedByDefault } from '@tribune/model';
import type { ProxyServicesOptions } from '@tribune/xds/hosting';
import { childEnvironment } from '../host/child-environment';
import { dnsOptionsOf } from './dns-options';

type Flags = Readonly<Record<string, string | number | boolean>>;
const argumentsOf = (flags: Flags): string[] => Object.entries(flags).map(([name, value]) => `--${name}=${value}`);

export function proxyOptionsOf(config: AgentConfig): ProxyServicesOptions {
  const { domain, altDomain, settings } = dnsOptionsOf(config);
  return {
    datacenter: config.datacenter,
    dnsDomains: [domain, altDomain].filter((one) => one !== ''),
    dnsRecursors: settings.recursors,
    isAllowedByDefault: isAllowedByDefault(defaultIntentionOf(config)),
  };
}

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

/** TRIBUNE_ variables are options of the agent; the process gets its own. Secrets are never arguments, which everybody on the machine can read. */
export function xdsEnvironment({ accessControl }: AgentConfig, serviceSecret: string): NodeJS.ProcessEnv {
  const others = childEnvironment();
  if (!accessControl.isEnabled) return others;
  return {
    ...others,
    TRIBUNE_SERVICE_TOKEN: serviceSecret,
    TRIBUNE_ACL_DEFAULT_POLICY: accessControl.defaultPolicy,
    TRIBUNE_ACL_ENABLE_KEY_LIST_POLICY: String(accessControl.enableKeyListPolicy),
    TRIBUNE_ACL_ENABLE_SERVICE_ENVOY_OVERRIDES: String(accessControl.servicesConfigureEnvoy),
  };
}
