import { once } from 'node:events';
import { Writable } from 'node:stream';
import { createLogger, foregroundClock, LOG_LEVELS, type Logger, type LogLevel } from '@tribune/platform';
import { messageOf } from '@tribune/platform/coded-error';
import { CommandError } from '../../../errors/command-error';
import type { FlagValues } from '../../../flags/flag';
import { tenancyFlags } from '../../../flags/http-flags';
import { RETRY_MAX_MS, type ProxyConfiguration } from '../../../proxy/configuration';
import { Proxy, type ProxyCollaborators } from '../../../proxy/proxy';
import type { Terminal } from '../../../terminal/terminal';
import { command } from '../../command';
import { findAgent } from '../envoy/agent-address';
import { findSidecar } from '../envoy/find-proxy';
import { addressIn, describe, flagConfiguration } from './flag-configuration';
import { proxyFlags } from './proxy-flags';
import { registeredConfigurations } from './registered-configuration';
import { Registration } from './registration';

type Flags = FlagValues<typeof proxyFlags>;

/** Each connection is a question to the agent, which limits the connections of one address. */
const AGENT_CONNECTIONS_MAX = 64;
const PROFILE_TIMEOUT_MS = 30_000;

export const connectProxy = command({
  usage: 'connect proxy [options]',
  about: `  Starts a proxy of the service mesh and runs until an interrupt is received.
  The proxy can be used to accept inbound connections for a service, wrap
  outbound connections to upstream services, or both. This enables an
  application that knows nothing of the mesh to use it.

  The proxy requires service:write permissions for the service it represents.

  The example below shows how to start a local proxy for establishing outbound
  connections to "db" representing the frontend service. Once running, any
  process that creates a TCP connection to the specified port (8181) will
  establish a mutual TLS connection to "db" identified as "frontend".

      $ tribune connect proxy -service frontend -upstream db:8181

  The next example starts a local proxy that also accepts inbound connections
  on port 8443, authorizes the connection, then proxies it to port 8080:

      $ tribune connect proxy \\
          -service frontend \\
          -service-addr 127.0.0.1:8080 \\
          -listen ':8443'

  A proxy can accept both inbound connections as well as proxy to upstream
  services by specifying both the "-listen" and "-upstream" flags.

  The proxy of a registered sidecar follows its registration:

      $ tribune connect proxy -sidecar-for web`,
  api: 'server',
  flags: { ...proxyFlags, ...tenancyFlags },
  async run({ flags: given, args, terminal, client: clientOf }) {
    if (args.length > 0) throw new CommandError('==> Should have no non-flag arguments.');
    const flags = withEnvironment(given, terminal.env);
    const signal = terminal.interrupted();
    terminal.outliveReaders();
    const client = clientOf().pooled(AGENT_CONNECTIONS_MAX);
    const ports = { client, clock: foregroundClock, logger: loggerOf(flags, terminal) };
    if (flags['pprof-addr'] !== '') await startProfiles(flags, terminal, signal);
    terminal.print('==> Consul Connect proxy starting...');
    const configurations = await named('Error preparing configuration', () => configurationsOf(flags, terminal, ports));
    const registration = await named('Failed initializing registration', () => registrationOf(flags, ports));
    terminal.print('\n==> Log data will now stream in as it occurs:\n');
    const proxy = new Proxy(ports);
    const kept = registration?.keep(signal);
    for await (const configuration of configurations) proxy.configure(configuration);
    if (!signal.aborted) await once(signal, 'abort');
    await kept;
    await registration?.end();
    proxy.close();
    terminal.print('==> Consul Connect proxy shutdown');
    return 0;
  },
});

/** Orchestrators name the proxy in this way. */
const withEnvironment = (flags: Flags, env: Terminal['env']): Flags => ({
  ...flags,
  'proxy-id': flags['proxy-id'] || env['CONNECT_PROXY_ID'] || '',
  'sidecar-for': flags['sidecar-for'] || env['CONNECT_SIDECAR_FOR'] || '',
});

function loggerOf(flags: Flags, terminal: Terminal): Logger {
  const level = flags['log-level'].toLowerCase().replace(/^err$/, 'error') as LogLevel;
  if (!LOG_LEVELS.includes(level))
    throw new CommandError(
      `==> Invalid log level: ${flags['log-level']}. Valid log levels are: [TRACE DEBUG INFO WARN ERR ERROR]`,
    );
  const destination = new Writable({
    write: (line: Buffer, _, done) => {
      terminal.write(`    ${line.toString()}`);
      done();
    },
  });
  return createLogger({ level, format: flags['log-json'] ? 'json' : 'text', module: 'proxy', destination });
}

async function startProfiles(flags: Flags, terminal: Terminal, signal: AbortSignal): Promise<void> {
  const { serveProfiles } = require('./profiles') as typeof import('./profiles');
  const timeoutMs = (flags['pprof-timeout'] ?? 0) / 1e6 || PROFILE_TIMEOUT_MS;
  const address = flags['pprof-addr'];
  await named('Error starting pprof', () => serveProfiles(addressIn('pprof-addr', address), timeoutMs, signal));
  terminal.print(`==> Starting pprof HTTP endpoints on http://${address}/debug/pprof`);
}

/** Those of the registration, which can change, or the one of the flags. Prints where they come from. */
async function configurationsOf(
  flags: Flags,
  terminal: Terminal,
  { client, clock, logger }: ProxyCollaborators,
): Promise<Iterable<ProxyConfiguration> | AsyncIterable<ProxyConfiguration>> {
  const id = flags['proxy-id'] || (flags['sidecar-for'] && (await findSidecar(client, flags['sidecar-for'])).ID);
  if (id === '' && flags.service === '')
    throw new CommandError('-service or -proxy-id must be specified so that proxy can configure itself.');
  // It may not run yet.
  const { loopback } = await findAgent(client).catch(() => ({ loopback: '127.0.0.1' }));
  if (id === '') {
    const configuration = flagConfiguration(flags, loopback);
    terminal.print(describe(configuration));
    return [configuration];
  }
  terminal.print('    Configuration mode: Agent API');
  if (flags['proxy-id'] === '') terminal.print(`        Sidecar for ID: ${flags['sidecar-for']}`);
  terminal.print(`              Proxy ID: ${id}`);
  const onError = (error: string, retryMs: number): void =>
    logger.error('cannot read the registration', { id, error, retry: `${retryMs / 1_000}s` });
  const onProblem = (problem: string): void => logger.error('cannot use the registration', { id, problem });
  return registeredConfigurations(id, {
    ...{ client, clock, loopback, onError, onProblem },
    ...{ signal: terminal.interrupted(), retryMaxMs: RETRY_MAX_MS },
  });
}

function registrationOf(flags: Flags, ports: ProxyCollaborators): Registration | undefined {
  if (!flags.register) return undefined;
  if (flags.service === '' || flags.listen === '')
    throw new CommandError('-register may only be specified with -service and -listen');
  const address = addressIn('listen', flags.listen);
  return new Registration({ service: flags.service, suffix: flags['register-id'], address }, ports);
}

/** Errors of this command have a mark, and say what it was doing. */
async function named<T>(what: string, work: () => T | Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    throw new CommandError(`==> ${what}: ${messageOf(error)}`);
  }
}
