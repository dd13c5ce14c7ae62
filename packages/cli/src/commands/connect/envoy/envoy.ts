import type { HttpClient } from '@tribune/agent-client/http-client';
import { readSettings } from '@tribune/agent-client/settings';
import { tenancyOf } from '@tribune/agent-client/tenancy';
import { addressOf } from '@tribune/http-api/address';
import { CommandError, withContext } from '../../../errors/command-error';
import type { FlagValues } from '../../../flags/flag';
import { tenancyFlags } from '../../../flags/http-flags';
import { printJson, type JsonObject } from '../../../json/exact-json';
import type { Terminal } from '../../../terminal/terminal';
import { command } from '../../command';
import { adminAccessLog } from './access-log';
import { ipAddressOf, splitAddress } from '../../../network/address';
import { agentAddress, findAgent, type FoundAgent } from './agent-address';
import { bootstrap, type BootstrapOptions } from './bootstrap/bootstrap';
import { ProxySettings } from './bootstrap/proxy-settings';
import { envoyFlags } from './envoy-flags';
import { findGateway, findSidecar, readProxy, type ProxyService } from './find-proxy';
import { gatewayAddress, gatewayRegistration, GATEWAYS } from './gateway';
import { startEnvoy } from './start-envoy';

type Flags = FlagValues<typeof envoyFlags>;

export const connectEnvoy = command({
  usage: 'connect envoy [options] [-- options of Envoy]',
  about: `  Starts an Envoy proxy that gets its configuration from the agent, and runs
  until Envoy exits. The proxy must be registered, for example as the sidecar of a
  service:

      $ tribune connect envoy -sidecar-for web

  With -bootstrap, the command prints what Envoy has to be started with, and
  starts nothing. With -register, it registers a gateway first:

      $ tribune connect envoy -gateway=ingress -register -service front \\
          -address 10.0.0.5:8443

  The token needs write access to the service.`,
  api: 'client',
  flags: { ...envoyFlags, ...tenancyFlags },
  async run({ flags: given, args, terminal, client }) {
    const flags = withEnvironment(given, terminal.env);
    checkFlags(flags);
    const agent = await findAgent(client());
    const id = await proxyId(flags, client());
    if (flags.register) await register(flags, id, agent, client(), terminal);
    const config = printJson(await configOf(flags, id, agent, client(), terminal), '  ');
    if (!flags.bootstrap) return startEnvoy(config, { binary: flags['envoy-binary'], args, terminal, flags });
    terminal.print(config);
    return 0;
  },
});

/** Orchestrators name the proxy in this way. */
const withEnvironment = (flags: Flags, env: Terminal['env']): Flags => ({
  ...flags,
  'proxy-id': flags['proxy-id'] || env['CONNECT_PROXY_ID'] || '',
  'sidecar-for': flags['sidecar-for'] || env['CONNECT_SIDECAR_FOR'] || '',
});

const gatewayOf = (flags: Flags): string => (flags['mesh-gateway'] ? 'mesh' : flags.gateway);

/** As in Consul, a gateway that is named by its ID takes its cluster name from the flags, not from its registration. */
const gatewayCluster = (flags: Flags): string | undefined =>
  flags['proxy-id'] === '' ? undefined : flags.service || GATEWAYS[gatewayOf(flags)];

function checkFlags(flags: Flags): void {
  const gateway = gatewayOf(flags);
  const { 'proxy-id': id, 'sidecar-for': service, 'node-name': node } = flags;
  const tls = ['prometheus-cert-file', 'prometheus-key-file'] as const;
  const hasAuthority = flags['prometheus-ca-file'] !== '' || flags['prometheus-ca-path'] !== '';
  const given = [...tls.map((name) => flags[name] !== ''), hasAuthority];
  const problems: readonly (readonly [boolean, string])[] = [
    [flags['mesh-gateway'] && flags.gateway !== '', 'The flags -mesh-gateway and -gateway cannot be used together'],
    [gateway !== '' && !(gateway in GATEWAYS), 'Gateway must be one of: api, terminating, mesh, or ingress'],
    [node !== '' && id === '', "'-node-name' requires '-proxy-id'"],
    [node !== '' && flags.register, "'-register' cannot be used with '-node-name'"],
    [flags.register && gateway === '', 'Auto-Registration can only be used for gateways'],
    [flags['expose-servers'] && gateway !== 'mesh', "'-expose-servers' can only be used for mesh gateways"],
    [flags['expose-servers'] && !flags.register, "'-expose-servers' requires '-register'"],
    [id + service + gateway === '', 'No proxy ID specified. One of -proxy-id, -sidecar-for, or -gateway is required'],
    [
      given.includes(true) && given.includes(false),
      'TLS for Prometheus needs -prometheus-cert-file, -prometheus-key-file, and -prometheus-ca-file or -prometheus-ca-path',
    ],
  ];
  const problem = problems.find(([isSo]) => isSo);
  if (problem) throw new CommandError(problem[1]);
}

async function proxyId(flags: Flags, client: HttpClient): Promise<string> {
  if (flags['proxy-id'] !== '') return flags['proxy-id'];
  if (flags['sidecar-for'] !== '') return (await findSidecar(client, flags['sidecar-for'])).ID;
  const kind = GATEWAYS[gatewayOf(flags)]!;
  return flags.register ? flags.service || kind : (await findGateway(client, kind)).ID;
}

async function register(
  flags: Flags,
  id: string,
  { loopback }: FoundAgent,
  client: HttpClient,
  terminal: Terminal,
): Promise<void> {
  const kind = GATEWAYS[gatewayOf(flags)]!;
  const name = flags.service || kind;
  const body = gatewayRegistration({
    ...{ kind, id, name, loopback },
    lan: gatewayAddress('address', flags.address),
    wan: flags['wan-address'] === '' ? undefined : gatewayAddress('wan-address', flags['wan-address']),
    bind: flags['bind-address'],
    exposesServers: flags['expose-servers'],
    deregisterAfter: flags['deregister-after-critical'],
  });
  await withContext(`Error registering service ${JSON.stringify(name)}`, () =>
    client.tell('PUT /v1/agent/service/register', {}, { body: printJson(body) }),
  );
  // Standard output is for the configuration alone.
  if (!flags.bootstrap) terminal.print(`Registered service: ${name}`);
}

async function configOf(
  flags: Flags,
  id: string,
  agent: FoundAgent,
  client: HttpClient,
  terminal: Terminal,
): Promise<JsonObject> {
  const { token, tls } = readSettings(flags, terminal.env);
  const from = (name: string): string => terminal.env[`TRIBUNE_${name}`] || terminal.env[`CONSUL_${name}`] || '';
  const reached = await agentAddress(
    {
      address: flags['grpc-addr'] || from('GRPC_ADDR'),
      caFile: flags['grpc-ca-file'] || from('GRPC_CACERT'),
      caPath: flags['grpc-ca-path'] || from('GRPC_CAPATH'),
      ...{ httpCaFile: tls.caFile, httpCaPath: tls.caPath },
    },
    agent,
    terminal,
  );
  if (token === '') await warnWithoutToken(client, terminal);
  const registered = await readProxy(client, id, flags['node-name']);
  const { Service, Datacenter = '', Proxy } = registered;
  const { Namespace = 'default', Partition = 'default' } = tenancyOf(registered);
  const service = Proxy?.DestinationServiceName || Service;
  return bootstrap({
    proxy: {
      id,
      cluster: Proxy?.DestinationServiceName || gatewayCluster(flags) || Service,
      source: service,
      datacenter: Datacenter,
      namespace: Namespace,
      partition: Partition,
      node: flags['node-name'],
    },
    agent: { ...reached, token },
    admin: await adminAddress(flags['admin-bind'], agent),
    accessLog: await adminAccessLog(client, flags['admin-access-log-path']),
    settings: new ProxySettings(flags['no-central-config'] ? {} : (Proxy?.Config ?? {})),
    omitsDeprecatedTags: flags['omit-deprecated-tags'],
    prometheus: prometheusOf(flags),
    readyAddress: await readyAddress(flags, registered, client),
    env: terminal.env,
  });
}

async function adminAddress(given: string, { loopback }: FoundAgent): Promise<BootstrapOptions['admin']> {
  const address = splitAddress(given) ?? (given === '' ? { host: loopback, port: 19_000 } : undefined);
  if (!address) throw new CommandError(`-admin-bind: ${JSON.stringify(given)} is not address:port`);
  return { host: await ipAddressOf(address.host || loopback, 'admin bind address'), port: address.port };
}

function prometheusOf(flags: Flags): BootstrapOptions['prometheus'] {
  const tls = {
    certFile: flags['prometheus-cert-file'],
    keyFile: flags['prometheus-key-file'],
    caFile: flags['prometheus-ca-file'],
    caPath: flags['prometheus-ca-path'],
  };
  const port = flags['prometheus-backend-port'];
  if (!/^\d*$/.test(port)) throw new CommandError(`-prometheus-backend-port: ${JSON.stringify(port)} is not a port`);
  return {
    path: flags['prometheus-scrape-path'],
    backendPort: Number(port),
    tls: tls.certFile === '' ? undefined : tls,
  };
}

/** The check of an ingress gateway connects to its port before it has any other listener. */
async function readyAddress(flags: Flags, proxy: ProxyService, client: HttpClient): Promise<string> {
  const { 'envoy-ready-bind-address': host, 'envoy-ready-bind-port': port } = flags;
  if (host !== '' && port !== 0) return `${host.includes(':') ? `[${host}]` : host}:${port}`;
  if (flags.gateway !== 'ingress' && proxy.Kind !== 'ingress-gateway') return '';
  const { host: own, port: ownPort } = gatewayAddress('address', flags.address);
  const isAskedFor = flags.gateway === 'ingress' || flags.address !== '';
  if (!isAskedFor && (proxy.Port !== ownPort || (await servesOnLoopback(proxy, client)))) return '';
  return `${own.includes(':') ? `[${own}]` : own || '127.0.0.1'}:${ownPort}`;
}

/** Whether a readiness listener on the gateway's registered port would take the connections of one of its own listeners. */
async function servesOnLoopback(
  { Service: name, Address = '', Port }: ProxyService,
  client: HttpClient,
): Promise<boolean> {
  if (!['', '0.0.0.0', '127.0.0.1'].includes(Address)) return false;
  // A gateway must also start while the servers are away.
  const entry: unknown = await client.ask(
    'GET /v1/config/{kind}/{name}',
    { kind: 'ingress-gateway', name, stale: true },
    { accepts: [403, 404, 429, 500, 503] },
  );
  const { Listeners } = (entry ?? {}) as { readonly Listeners?: readonly { readonly Port: number }[] | null };
  return Listeners?.some((listener) => listener.Port === Port) ?? false;
}

/** Envoy would only say that it gets no configuration. */
async function warnWithoutToken(client: HttpClient, terminal: Terminal): Promise<void> {
  const { status, body } = await withContext('Error reading the token', () =>
    client.request({ ...addressOf('GET /v1/acl/token/self'), accepts: [401, 403, 500] }),
  );
  if (status === 403 && body.toString().includes('ACL not found'))
    terminal.printError(
      'No token is given to Envoy, but access control is on: pass one with write access to the service',
    );
}
