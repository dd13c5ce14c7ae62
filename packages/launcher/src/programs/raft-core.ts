import {
  accessOptions,
  accessSpecs,
  LOG_LEVELS,
  logJsonSpec,
  optionsJsonSpec,
  systemRandom,
  tlsSpecs,
  withOptionsJson,
  type LogLevel,
  type OptionSpec,
} from '@tribune/platform';
import {
  autopilotDefaults,
  autopilotFromJson,
  serverId,
  validateServerOptions,
  type RaftServerOptions,
} from '@tribune/raft-core';
import { refuse, type Program } from './program';

/** Flags of the process; each can also be set as `TRIBUNE_…` in the environment. */
export const commandLineSpecs = {
  id: { help: 'UUID of this server; default: generated and stored in the data directory', default: '' },
  node: { help: 'node name, as in gossip' },
  datacenter: { help: 'name of the datacenter', default: 'dc1' },
  'rpc-address': { help: 'host:port to listen on for other servers and front ends', default: '127.0.0.1:8300' },
  'advertise-address': { help: 'host that other servers connect to', default: '127.0.0.1' },
  'data-dir': { help: 'directory for log and snapshots; default: a temporary one', default: '' },
  bootstrap: { help: 'true: bootstrap a new cluster with this server alone', default: 'false' },
  'bootstrap-expect': {
    help: 'bootstrap a new cluster when this many servers with the same number are alive',
    default: '0',
  },
  'raft-multiplier': { help: 'multiplies all Raft timeouts, 1 to 10', default: '1' },
  'read-leases': { help: 'true: leader reads use leases; must be the same on all servers', default: 'false' },
  autopilot: { help: "the autopilot configuration of a new datacenter, as the HTTP API's JSON", default: '{}' },
  'membership-address': { help: 'host:port of membership.v1 (gossip)', default: '127.0.0.1:8311', format: 'address' },
  'front-end-address': {
    help: 'host:port of the --agents-address of catalog-api; empty: client agents with access control need other servers',
    default: '',
  },
  'admin-address': { help: 'host:port of /healthz, /readyz and /metrics', default: '127.0.0.1:8310' },
  'log-level': { help: LOG_LEVELS.join(', '), default: 'info' },
  'log-json': logJsonSpec,
  options: optionsJsonSpec,
  ...tlsSpecs,
  ...accessSpecs,
  'initial-management-token': {
    help: 'secret of a token with all permissions that the first leader creates',
    default: '',
    isSecret: true,
  },
} satisfies Record<string, OptionSpec>;

export type Flags = Record<keyof typeof commandLineSpecs, string>;

export const program: Program<keyof Flags> = {
  specs: commandLineSpecs,
  async translate(flags) {
    const { server, admin, membershipAddress, frontEndAddress, id: given } = readCommandLine(flags);
    const id = await serverId(given, server.dataDir, systemRandom);
    return {
      admin,
      neighbours: { gossip: membershipAddress, 'catalog-api': frontEndAddress },
      program: { options: { 'raft-core': { ...server, id } }, proxiesAt: frontEndAddress },
      settings: () => ({ nodeId: id, nodeName: server.nodeName, datacenter: server.datacenter }),
    };
  },
  started: ({ serverRpc, admin }, { nodeId, nodeName }) => [
    'raft-core started',
    { id: nodeId, node: nodeName, rpcPort: serverRpc, adminPort: admin },
  ],
};

export interface CommandLine {
  /** Without the id, which may have to be read from the data directory. */
  readonly server: Omit<RaftServerOptions, 'id'>;
  readonly id: string;
  readonly membershipAddress: string;
  /** '' for none. */
  readonly frontEndAddress: string;
  readonly admin: { readonly host: string; readonly port: number };
  readonly logLevel: LogLevel;
}

/** All problems at once, each naming its flag. */
export function readCommandLine(flags: Flags): CommandLine {
  const problems: string[] = [];
  const address = (flag: keyof Flags): { host: string; port: number } => {
    const match = /^(.+):(\d+)$/.exec(flags[flag]);
    if (!match) problems.push(`--${flag} is "${flags[flag]}", must be host:port`);
    return { host: match?.[1]?.replace(/^\[|\]$/g, '') ?? '', port: Number(match?.[2] ?? 0) };
  };
  const number = (flag: keyof Flags): number => {
    const value = Number(flags[flag]);
    if (flags[flag] === '' || Number.isNaN(value)) problems.push(`--${flag} is "${flags[flag]}", must be a number`);
    return value;
  };
  const autopilot = (): RaftServerOptions['autopilot'] => {
    try {
      return autopilotFromJson(flags.autopilot, autopilotDefaults);
    } catch {
      problems.push(`--autopilot is ${JSON.stringify(flags.autopilot)}, must be JSON`);
      return autopilotDefaults;
    }
  };
  for (const flag of ['bootstrap', 'read-leases'] as const) {
    if (flags[flag] !== 'true' && flags[flag] !== 'false') {
      problems.push(`--${flag} is "${flags[flag]}", must be true or false`);
    }
  }
  const logLevel = LOG_LEVELS.find((level) => level === flags['log-level']);
  if (!logLevel) problems.push(`--log-level is "${flags['log-level']}", must be one of ${LOG_LEVELS.join(', ')}`);

  const admin = address('admin-address');
  const access = accessOptions(flags);
  const initialManagementToken = flags['initial-management-token'];
  const flagged: Omit<RaftServerOptions, 'id'> = {
    nodeName: flags.node,
    datacenter: flags.datacenter,
    rpcAddress: flags['rpc-address'],
    advertiseAddress: flags['advertise-address'],
    dataDir: flags['data-dir'] || undefined,
    bootstrap: flags.bootstrap === 'true',
    bootstrapExpect: number('bootstrap-expect'),
    raftMultiplier: number('raft-multiplier'),
    raft: { readLeases: flags['read-leases'] === 'true' },
    autopilot: autopilot(),
    ...(access && { accessControl: { ...access, initialManagementToken } }),
  };
  const server = withOptionsJson(flagged, flags.options);
  if (problems.length === 0) problems.push(...validateServerOptions({ ...server, id: flags.id || 'to be made' }));
  refuse(problems);
  return {
    server,
    id: flags.id,
    membershipAddress: flags['membership-address'],
    frontEndAddress: flags['front-end-address'],
    admin,
    logLevel: logLevel!,
  };
}
