import { PROFILES, type GossipOptions, type ProfileName } from '@tribune/gossip';
import { logJsonSpec, optionsJsonSpec, tlsSpecs, withOptionsJson, type OptionSpec } from '@tribune/platform';
import { pairsOf, refuse, splitAddress, type Program } from './program';

/** Flags of gossip as a separate process; each can also be set as `TRIBUNE_<NAME>` in the environment. */
export const commandLineSpecs = {
  name: { help: 'node name, unique in the LAN pool' },
  datacenter: { help: 'datacenter name', default: 'dc1' },
  bind: { help: 'IP address to listen on', default: '0.0.0.0' },
  advertise: { help: 'IP address that other members connect to', default: '' },
  'advertise-port': { help: 'port of the LAN pool that other members connect to; 0: lan-port', default: '0' },
  'lan-port': { help: 'UDP and TCP port of the LAN pool; 0: any', default: '8301' },
  'wan-port': { help: 'UDP and TCP port of the WAN pool; 0: any, empty: not in the WAN pool', default: '' },
  profile: { help: 'timing of the LAN pool: lan, brisk, wan or local', default: 'lan' },
  tags: { help: 'k=v,k=v', default: '' },
  'retry-join': { help: 'host:port,host:port of the LAN pool', default: '' },
  'retry-join-wan': { help: 'host:port,host:port of the WAN pool', default: '' },
  'retry-interval-ms': { help: 'ms between attempts to join', default: '30000' },
  encrypt: { help: 'base64 key of 16, 24 or 32 bytes', default: '' },
  'data-dir': { help: 'directory for the snapshot and the keyring; empty: nothing is stored', default: '' },
  'leave-on-stop': {
    help: 'true: leave gracefully on SIGTERM; false: other members detect a failure',
    default: 'true',
  },
  'grpc-address': { help: 'host:port of membership.v1', default: '127.0.0.1:8311' },
  'admin-address': { help: 'host:port of /healthz, /readyz and /metrics', default: '127.0.0.1:8312' },
  'log-level': { help: 'trace, debug, info, warn or error', default: 'info' },
  'log-json': logJsonSpec,
  ...tlsSpecs,
  options: optionsJsonSpec,
} as const satisfies Record<string, OptionSpec>;

export type CommandLine = Record<keyof typeof commandLineSpecs, string>;

export const program: Program<keyof CommandLine> = {
  specs: commandLineSpecs,
  translate(flags) {
    const options = toGossipOptions(flags);
    return {
      admin: splitAddress(flags['admin-address']),
      program: { options: { gossip: options }, listensAt: flags['grpc-address'] },
      settings: () => ({ nodeName: options.name, leaveOnTerminate: flags['leave-on-stop'] === 'true' }),
    };
  },
  started: ({ serfLan, serfWan, pieces, admin }) => [
    'gossip is ready',
    { lanPort: serfLan, wanPort: serfWan, grpcPort: pieces, adminPort: admin },
  ],
};

/** Throws with all invalid flags. */
export function toGossipOptions(flags: CommandLine): GossipOptions {
  refuse([...profileProblems(flags.profile), ...tagProblems(flags.tags), ...leaveProblems(flags)]);
  const retryIntervalMs = Number(flags['retry-interval-ms']);
  const flagged: GossipOptions = {
    name: flags.name,
    datacenter: flags.datacenter,
    bindAddress: flags.bind,
    advertiseAddress: flags.advertise,
    tags: pairsOf(list(flags.tags)),
    lan: {
      port: Number(flags['lan-port']),
      ...(Number(flags['advertise-port']) > 0 && { advertisePort: Number(flags['advertise-port']) }),
      profile: flags.profile as ProfileName,
      retryJoin: list(flags['retry-join']),
      retryIntervalMs,
    },
    ...(flags['wan-port'] === ''
      ? {}
      : {
          wan: {
            port: Number(flags['wan-port']),
            profile: 'wan',
            retryJoin: list(flags['retry-join-wan']),
            retryIntervalMs,
          },
        }),
    ...(flags.encrypt === '' ? {} : { encryptKey: flags.encrypt }),
    ...(flags['data-dir'] === '' ? {} : { dataDir: flags['data-dir'] }),
  };
  return withOptionsJson(flagged, flags.options);
}

const list = (text: string): string[] => text.split(',').filter((item) => item !== '');

const profileProblems = (profile: string): string[] =>
  profile in PROFILES ? [] : [`--profile ${profile}: must be one of ${Object.keys(PROFILES).join(', ')}`];

const tagProblems = (tags: string): string[] =>
  list(tags)
    .filter((pair) => pair.indexOf('=') < 1)
    .map((pair) => `--tags ${pair}: must be name=value`);

function leaveProblems(flags: CommandLine): string[] {
  const leave = flags['leave-on-stop'];
  const isBoolean = leave === 'true' || leave === 'false';
  const interval = Number(flags['retry-interval-ms']);
  return [
    ...(isBoolean ? [] : [`--leave-on-stop ${leave}: must be true or false`]),
    ...(interval > 0 ? [] : [`--retry-interval-ms ${flags['retry-interval-ms']}: must be a positive number`]),
  ];
}
