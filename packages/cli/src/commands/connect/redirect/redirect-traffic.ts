import { execFileSync } from 'node:child_process';
import { isIP } from 'node:net';
import type { HttpClient } from '@tribune/agent-client/http-client';
import { settingIn } from '@tribune/http-api';
import { CommandError, withContext } from '../../../errors/command-error';
import { int, text, texts, toggle, type FlagValues } from '../../../flags/flag';
import { tenancyFlags } from '../../../flags/http-flags';
import { command } from '../../command';
import { splitAddress } from '../../../network/address';
import { findAgent } from '../envoy/agent-address';
import { readProxy } from '../envoy/find-proxy';
import { nftablesScript } from './nftables';
import { redirectionRules, type Redirection } from './rules';

const OUTBOUND_PORT = 15_001;
const PROBLEM = 'Error setting up traffic redirection rules';

const redirectFlags = {
  'consul-dns-ip': text('Address of DNS: questions to other servers are redirected there.'),
  'consul-dns-port': int('Port of DNS: questions to port 53 of its address are redirected there.'),
  'dry-run': toggle('Print the rules, and apply none.'),
  'exclude-inbound-port': texts('Inbound port that bypasses the proxy. This flag may be specified multiple times.'),
  'exclude-outbound-cidr': texts(
    'Network that is reached without the proxy. This flag may be specified multiple times.',
  ),
  'exclude-outbound-port': texts('Port that is reached without the proxy. This flag may be specified multiple times.'),
  'exclude-uid': texts('ID of a user whose connections are left alone. This flag may be specified multiple times.'),
  netns: text('Network namespace in which the rules apply, as a path: /var/run/netns/foo.'),
  'node-name': text('Node of the proxy, if it is not registered with this agent. Needs -proxy-id.'),
  'proxy-id': text('ID of the proxy as it was registered: its ports are used.'),
  'proxy-inbound-port': int('Port where the proxy accepts connections to its service.'),
  'proxy-outbound-port': int('Port where the proxy accepts connections of its service.', OUTBOUND_PORT),
  'proxy-uid': text('(Required) ID of the user that the proxy runs as: its own connections are left alone.'),
};
type Flags = FlagValues<typeof redirectFlags>;

export const connectRedirectTraffic = command({
  usage: 'connect redirect-traffic [options]',
  about: `  Has a transparent proxy take over the connections from and to this machine,
  or network namespace, by rules of nftables, or of iptables on a machine
  without the program nft. It needs root.

      $ tribune connect redirect-traffic -proxy-uid 1234 -proxy-id web

  Show the rules first:

      $ tribune connect redirect-traffic -proxy-uid 1234 \\
          -proxy-inbound-port 20000 -dry-run`,
  api: 'client',
  flags: { ...redirectFlags, ...tenancyFlags },
  async run({ flags, terminal, client }) {
    checkFlags(flags);
    const redirection = await redirectionOf(flags, client());
    const isDual = (await findAgent(client())).loopback === '::1';
    checkDns(flags['consul-dns-ip'], isDual);
    const within = flags.netns === '' ? [] : ['nsenter', `--net=${flags.netns}`, '--'];
    const callsOf = (program: keyof typeof CALLS): readonly Call[] =>
      CALLS[program](redirection, isDual).map((call) => ({ ...call, argv: [...within, ...call.argv] }));
    const programs = (['nft', 'iptables'] as const).filter(isInstalled);
    if (flags['dry-run']) {
      for (const call of callsOf(programs[0] ?? 'iptables')) terminal.print(printed(call));
      return 0;
    }
    if (programs.length === 0) throw new CommandError(`${PROBLEM}: neither nft nor iptables is installed`);
    applyOneOf(programs.map(callsOf));
    terminal.print('    Successfully applied traffic redirection rules');
    return 0;
  },
});

function checkFlags(flags: Flags): void {
  const { 'proxy-uid': user, 'proxy-id': id, 'proxy-inbound-port': inbound, 'proxy-outbound-port': outbound } = flags;
  if (user === '') throw new CommandError('-proxy-uid is required');
  if (id === '' && inbound === 0) throw new CommandError('either -proxy-id or -proxy-inbound-port are required');
  if (id !== '' && (inbound !== 0 || outbound !== OUTBOUND_PORT))
    throw new CommandError(
      "-proxy-inbound-port or -proxy-outbound-port cannot be provided together with -proxy-id. Proxy's inbound and outbound ports are retrieved from the proxy's configuration instead.",
    );
  const lists = ['exclude-inbound-port', 'exclude-outbound-port', 'exclude-outbound-cidr', 'exclude-uid'] as const;
  // Others would be further rules, or parts of them.
  for (const name of ['proxy-uid', 'consul-dns-ip', ...lists] as const)
    if ([flags[name]].flat().some((one) => /[^\w.:/-]/.test(one)))
      throw new CommandError(`-${name}: has a character that is in no address, port or user`);
}

function checkDns(address: string, isDual: boolean): void {
  if (address === '') return;
  const version = isIP(address);
  if (version === 0) throw new CommandError(`${PROBLEM}: unable to parse consulDNSIP`);
  if (version === 4 && isDual) throw new CommandError(`${PROBLEM}: for dual stack ipv6 consulDNSIP required`);
  if (version === 6 && !isDual)
    throw new CommandError(`${PROBLEM}: for non dual stack setup ipv4 consulDNSIP required`);
}

async function redirectionOf(flags: Flags, client: HttpClient): Promise<Redirection> {
  const registered = flags['proxy-id'] === '' ? undefined : await registeredPorts(flags, client);
  return {
    proxyUser: flags['proxy-uid'],
    inboundPort: registered?.inboundPort ?? flags['proxy-inbound-port'],
    outboundPort: registered?.outboundPort ?? flags['proxy-outbound-port'],
    dnsAddress: flags['consul-dns-ip'],
    dnsPort: flags['consul-dns-port'],
    excluded: {
      inboundPorts: [...(registered?.ownPorts ?? []), ...flags['exclude-inbound-port']],
      outboundPorts: flags['exclude-outbound-port'],
      outboundNetworks: flags['exclude-outbound-cidr'],
      users: flags['exclude-uid'],
    },
  };
}

interface RegisteredPorts {
  readonly inboundPort: number;
  readonly outboundPort: number;
  /** Where the proxy answers others itself: metrics, and paths without mutual TLS. */
  readonly ownPorts: readonly string[];
}

async function registeredPorts(flags: Flags, client: HttpClient): Promise<RegisteredPorts> {
  const { Port = 0, Proxy } = await readProxy(client, flags['proxy-id'], flags['node-name']);
  const config = Proxy?.Config ?? {};
  const bound = ['envoy_prometheus_bind_addr', 'envoy_stats_bind_addr'].flatMap((name) => {
    const given = settingIn(config, name);
    if (typeof given !== 'string' || given === '') return [];
    const address = splitAddress(given);
    if (!address) throw new CommandError(`failed parsing host and port from ${name}: ${given}`);
    return [String(address.port)];
  });
  const paths = (Proxy?.Expose?.Paths ?? []).flatMap(({ ListenerPort = 0 }) => ListenerPort || []).map(String);
  const hasChecks = Proxy?.Expose?.Checks === true && flags['node-name'] === '';
  const checks = hasChecks ? await exposedChecks(client, Proxy.DestinationServiceName ?? '') : [];
  return {
    inboundPort: Number(settingIn(config, 'bind_port') ?? 0) || Port,
    outboundPort: Proxy?.TransparentProxy?.OutboundListenerPort || OUTBOUND_PORT,
    ownPorts: [...bound, ...paths, ...checks],
  };
}

async function exposedChecks(client: HttpClient, service: string): Promise<readonly string[]> {
  const checks = await withContext('Error reading checks', () =>
    client.ask('GET /v1/agent/checks', { filter: `ServiceName == ${JSON.stringify(service)}` }),
  );
  return Object.values(checks).flatMap(({ ExposedPort = 0 }) => (ExposedPort === 0 ? [] : String(ExposedPort)));
}

interface Call {
  readonly argv: readonly string[];
  readonly input?: string;
}

const CALLS = {
  nft: (redirection: Redirection, isDual: boolean): readonly Call[] => {
    const scripts = [
      nftablesScript(redirection, 4, !isDual),
      ...(isDual ? [nftablesScript(redirection, 6, true)] : []),
    ];
    return [{ argv: ['nft', '-f', '-'], input: scripts.join('\n') }];
  },
  iptables: (redirection: Redirection, isDual: boolean): readonly Call[] => [
    ...redirectionRules(redirection, 4, !isDual).map((rule) => ({ argv: ['iptables', ...rule.split(' ')] })),
    ...(isDual ? redirectionRules(redirection, 6, true) : []).map((rule) => ({
      argv: ['ip6tables', ...rule.split(' ')],
    })),
  ],
};

const printed = ({ argv, input }: Call): string =>
  input === undefined ? argv.join(' ') : `${argv.join(' ')} <<END\n${input}\nEND`;

function isInstalled(program: string): boolean {
  try {
    execFileSync(program, ['--version'], { stdio: 'ignore' });
    return true;
  } catch {
    return false;
  }
}

/** An old kernel may not know what `nft` asks for, and then takes over nothing of it. */
function applyOneOf([first, ...others]: readonly (readonly Call[])[]): void {
  try {
    for (const { argv, input } of first!)
      execFileSync(argv[0]!, argv.slice(1), { input: input ?? '', stdio: 'pipe', encoding: 'utf8' });
  } catch (error) {
    if (others.length > 0) return applyOneOf(others);
    throw new CommandError(`${PROBLEM}: ${(error as Error).message.trim()}`);
  }
}
