import { PROFILES, type GossipOptions, type ProfileName } from '@tribune/gossip';
import { optionsJsonSpec, withOptionsJson, type OptionSpec } from '@tribune/platform';
import { commonSpecs, type Program } from './program';

const specs = {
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
  ...commonSpecs(8312),
  options: optionsJsonSpec,
} as const satisfies Record<string, OptionSpec>;

export const program: Program<keyof typeof specs> = {
  specs,
  translate(read) {
    const { flags } = read;
    const list = (name: keyof typeof specs): string[] => flags[name].split(',').filter((item) => item !== '');
    const retryIntervalMs = read.number('retry-interval-ms', 1);
    const wan = { port: Number(flags['wan-port']), retryJoin: list('retry-join-wan'), retryIntervalMs };
    const flagged: GossipOptions = {
      name: flags.name,
      datacenter: flags.datacenter,
      bindAddress: flags.bind,
      advertiseAddress: flags.advertise,
      tags: read.pairs('tags', list('tags')),
      lan: {
        port: Number(flags['lan-port']),
        ...(Number(flags['advertise-port']) > 0 && { advertisePort: Number(flags['advertise-port']) }),
        profile: read.oneOf('profile', Object.keys(PROFILES) as ProfileName[]),
        retryJoin: list('retry-join'),
        retryIntervalMs,
      },
      ...(flags['wan-port'] !== '' && { wan: { ...wan, profile: 'wan' } }),
      ...(flags.encrypt !== '' && { encryptKey: flags.encrypt }),
      ...(flags['data-dir'] !== '' && { dataDir: flags['data-dir'] }),
    };
    const gossip = withOptionsJson(flagged, flags.options);
    const settings = { nodeName: gossip.name, leaveOnTerminate: read.boolean('leave-on-stop') };
    return { options: { gossip }, listensAt: flags['grpc-address'], settings: () => settings };
  },
  started: ({ serfLan, serfWan, pieces, admin }) => [
    'gossip is ready',
    { lanPort: serfLan, wanPort: serfWan, grpcPort: pieces, adminPort: admin },
  ],
};
