import {
  accessOptions,
  accessSpecs,
  LOG_LEVELS,
  optionsJsonSpec,
  systemRandom,
  withOptionsJson,
  type OptionSpec,
  type FlagReader,
} from '@tribune/platform';
import {
  autopilotDefaults,
  autopilotFromJson,
  serverId,
  validateServerOptions,
  type RaftServerOptions,
} from '@tribune/raft-core';
import { commonSpecs, type Program } from './program';

const specs = {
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
  ...commonSpecs(8310),
  options: optionsJsonSpec,
  ...accessSpecs,
  'initial-management-token': {
    help: 'secret of a token with all permissions that the first leader creates',
    default: '',
    isSecret: true,
  },
} satisfies Record<string, OptionSpec>;

export const program: Program<keyof typeof specs> = {
  specs,
  async translate(read) {
    read.oneOf('log-level', LOG_LEVELS);
    const { id: given, 'membership-address': gossip, 'front-end-address': frontEnd } = read.flags;
    const server = serverOptionsOf(read);
    read.finish();
    read.problems.push(...validateServerOptions({ ...server, id: given || 'to be made' }));
    // The ID is stored in the data directory, so the flags must be valid first.
    read.finish();
    const id = await serverId(given, server.dataDir, systemRandom);
    return {
      options: { 'raft-core': { ...server, id } },
      neighbours: { gossip, 'catalog-api': frontEnd },
      proxiesAt: frontEnd,
      settings: () => ({ nodeId: id, nodeName: server.nodeName, datacenter: server.datacenter }),
    };
  },
  started: ({ serverRpc, admin }, { nodeId, nodeName }) => [
    'raft-core started',
    { id: nodeId, node: nodeName, rpcPort: serverRpc, adminPort: admin },
  ],
};

function serverOptionsOf(read: FlagReader<keyof typeof specs>): Omit<RaftServerOptions, 'id'> {
  const { flags } = read;
  const autopilot = (): RaftServerOptions['autopilot'] => {
    try {
      return autopilotFromJson(flags.autopilot, autopilotDefaults);
    } catch {
      return read.refuse('autopilot', 'JSON', autopilotDefaults);
    }
  };
  const access = accessOptions(flags);
  const initialManagementToken = flags['initial-management-token'];
  const flagged: Omit<RaftServerOptions, 'id'> = {
    nodeName: flags.node,
    datacenter: flags.datacenter,
    rpcAddress: flags['rpc-address'],
    advertiseAddress: flags['advertise-address'],
    dataDir: flags['data-dir'] || undefined,
    bootstrap: read.boolean('bootstrap'),
    bootstrapExpect: read.number('bootstrap-expect'),
    raftMultiplier: read.number('raft-multiplier'),
    raft: { readLeases: read.boolean('read-leases') },
    autopilot: autopilot(),
    ...(access && { accessControl: { ...access, initialManagementToken } }),
  };
  return withOptionsJson(flagged, flags.options);
}
