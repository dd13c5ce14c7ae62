import { isIP } from 'node:net';
import type { HealthRunnerOptions } from '@tribune/health-runner';
import { accessSpecs, optionsJsonSpec, withOptionsJson, type OptionSpec, listOf } from '@tribune/platform';
import { loadDefinitionFiles } from './definition-files';
import { commonSpecs, type Program } from './program';

const specs = {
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
  ...commonSpecs(8322),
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

export const program: Program<keyof typeof specs> = {
  specs,
  async translate(read, logger) {
    const { flags } = read;
    const scripts = read.oneOf('enable-script-checks', ['true', 'local', 'false']);
    const flagged: HealthRunnerOptions = {
      node: {
        id: flags['node-id'],
        node: flags.node,
        address: flags.address,
        datacenter: flags.datacenter,
        taggedAddresses: { ...ownAddresses(flags.address), ...read.pairs('tagged-addresses') },
        meta: read.pairs('node-meta'),
      },
      awaitDefinitions: read.boolean('await-definitions'),
      ...(flags['data-dir'] === '' ? {} : { dataDir: flags['data-dir'] }),
      ...(await loadDefinitionFiles(flags['config-dir'], logger)),
      enableScriptChecks: scripts === 'true',
      enableLocalScriptChecks: scripts !== 'false',
      checkUpdateIntervalNs: read.number('check-update-interval-ms') * 1e6,
      tokens: {
        default: flags['default-token'],
        agent: flags['agent-token'],
        config_file_service_registration: flags['config-file-service-registration-token'],
      },
    };
    const options = withOptionsJson(flagged, flags.options);
    return {
      options: { 'health-runner': options },
      neighbours: { 'raft-core': listOf(flags['state-address']).join() },
      token: flags['service-token'],
      listensAt: flags['grpc-address'],
      settings: () => ({ nodeName: options.node.node, datacenter: options.node.datacenter }),
    };
  },
  started: ({ pieces, admin }) => ['health runner is ready', { grpcPort: pieces, adminPort: admin }],
};

/** Consul's tagged addresses of a node. */
function ownAddresses(address: string): Record<string, string> {
  const family = isIP(address) === 6 ? 'ipv6' : 'ipv4';
  return { lan: address, [`lan_${family}`]: address, wan: address, [`wan_${family}`]: address };
}
