import { isIP } from 'node:net';
import type { HealthRunnerOptions } from '@tribune/health-runner';
import {
  accessSpecs,
  logJsonSpec,
  optionsJsonSpec,
  tlsSpecs,
  withOptionsJson,
  type OptionSpec,
} from '@tribune/platform';
import { loadDefinitionFiles, type LoadedDefinitions } from './definition-files';
import { listOf, pairsOf, refuse, splitAddress, type Program } from './program';

/** Flags of the separate process; each can also be set as `TRIBUNE_<NAME>` in the environment. */
export const commandLineSpecs = {
  node: { help: 'node name, unique in the datacenter' },
  'node-id': { help: 'UUID of the node' },
  address: { help: 'address of the node for other nodes' },
  datacenter: { help: 'datacenter name', default: 'dc1' },
  'tagged-addresses': { help: 'k=v,k=v; default: lan and wan from --address', default: '' },
  'node-meta': { help: 'k=v,k=v', default: '' },
  'await-definitions': {
    help: 'true: another process reads the files; nothing is synced before its first reload',
    default: 'false',
  },
  'data-dir': { help: 'directory for registrations; empty: nothing is stored', default: '' },
  'config-dir': { help: 'directory of JSON files with service(s) and check(s); empty: none', default: '' },
  'state-address': { help: 'host:port,host:port of the servers', format: 'addresses' },
  'enable-script-checks': { help: 'true, local (files only) or false', default: 'false' },
  'check-update-interval-ms': { help: 'maximum delay of a new output alone, in ms', default: '300000' },
  'grpc-address': { help: 'host:port of agent.v1', default: '127.0.0.1:8321' },
  'admin-address': { help: 'host:port of /healthz, /readyz and /metrics', default: '127.0.0.1:8322' },
  'log-level': { help: 'trace, debug, info, warn or error', default: 'info' },
  'log-json': logJsonSpec,
  ...tlsSpecs,
  options: optionsJsonSpec,
  'service-token': accessSpecs['service-token'],
  'default-token': { help: 'access token of services without one', default: '', isSecret: true },
  'agent-token': { help: 'access token of the node itself', default: '', isSecret: true },
  'config-file-service-registration-token': {
    help: 'access token of services in --config-dir',
    default: '',
    isSecret: true,
  },
} as const satisfies Record<string, OptionSpec>;

export type CommandLine = Record<keyof typeof commandLineSpecs, string>;

export const program: Program<keyof CommandLine> = {
  specs: commandLineSpecs,
  async translate(flags, logger) {
    const options = runnerOptionsOf(flags, await loadDefinitionFiles(flags['config-dir'], logger));
    return {
      admin: splitAddress(flags['admin-address']),
      neighbours: { 'raft-core': listOf(flags['state-address']).join() },
      token: flags['service-token'],
      program: { options: { 'health-runner': options }, listensAt: flags['grpc-address'] },
      settings: () => ({ nodeName: options.node.node, datacenter: options.node.datacenter }),
    };
  },
  started: ({ pieces, admin }) => ['health runner is ready', { grpcPort: pieces, adminPort: admin }],
};

/** Throws with all invalid flags. */
function runnerOptionsOf(flags: CommandLine, { services, checks }: LoadedDefinitions): HealthRunnerOptions {
  const problems: string[] = [];
  const updateIntervalMs = Number(flags['check-update-interval-ms']);
  if (!(updateIntervalMs >= 0)) problems.push('--check-update-interval-ms must be a number of milliseconds, 0 or more');
  const scripts = flags['enable-script-checks'];
  if (!['true', 'local', 'false'].includes(scripts))
    problems.push('--enable-script-checks must be true, local or false');
  for (const name of ['tagged-addresses', 'node-meta'] as const) {
    if (!listOf(flags[name]).every((pair) => /^[^=]+=/.test(pair))) problems.push(`--${name} must be a list of k=v`);
  }
  if (!['true', 'false'].includes(flags['await-definitions']))
    problems.push('--await-definitions must be true or false');
  refuse(problems);
  const flagged: HealthRunnerOptions = {
    node: {
      id: flags['node-id'],
      node: flags.node,
      address: flags.address,
      datacenter: flags.datacenter,
      taggedAddresses: { ...ownAddresses(flags.address), ...pairsOf(listOf(flags['tagged-addresses'])) },
      meta: pairsOf(listOf(flags['node-meta'])),
    },
    awaitDefinitions: flags['await-definitions'] === 'true',
    ...(flags['data-dir'] === '' ? {} : { dataDir: flags['data-dir'] }),
    services,
    checks,
    enableScriptChecks: scripts === 'true',
    enableLocalScriptChecks: scripts !== 'false',
    checkUpdateIntervalNs: updateIntervalMs * 1e6,
    tokens: {
      default: flags['default-token'],
      agent: flags['agent-token'],
      config_file_service_registration: flags['config-file-service-registration-token'],
    },
  };
  return withOptionsJson(flagged, flags.options);
}

/** Consul's tagged addresses of a node. */
function ownAddresses(address: string): Record<string, string> {
  const family = isIP(address) === 6 ? 'ipv6' : 'ipv4';
  return { lan: address, [`lan_${family}`]: address, wan: address, [`wan_${family}`]: address };
}
