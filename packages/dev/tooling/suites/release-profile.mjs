// These samples of the long suites must pass before a release. Together they may take three hours on two cores.
import { isInstalled, requirement } from './requirements.mjs';
import { SUITES } from './suites.mjs';

/**
 * A sample runs again when a file of its subject has changed. The paths are relative to `packages`.
 * @typedef {import('./suites.mjs').Suite & { subject: readonly string[] }} Sample
 */

const CONSENSUS = ['raft-core'];
const STORED_DATA = ['lib/state-store', 'lib/journal', 'lib/model', 'raft-core/src/storage'];
const FOUNDATIONS = [
  'lib/platform',
  'lib/formats',
  'lib/cloud',
  'lib/telemetry',
  'lib/protocol',
  '../proto',
  '../pnpm-lock.yaml',
];
const AGENT = [
  'launcher',
  'lib/config',
  'lib/automation',
  'lib/enrolment',
  'lib/snapshots',
  'lib/agent-client',
  ...FOUNDATIONS,
];
const DISCOVERY = ['gossip', 'health-runner', 'dns-gateway', 'lib/replica'];
const REQUESTS = ['catalog-api', 'lib/http-api', 'lib/pipeline', 'lib/acl', 'lib/tenancy', 'lib/client-limits'];
const DATACENTERS = ['lib/federation', 'lib/authority'];
const MESH = ['lib/mesh', 'lib/xds', 'lib/config-entry'];
const CONSUL = ['lib/consul-rpc', 'lib/consul-data', 'lib/formats'];

const vault = requirement('vault or micromamba', () => ['vault', 'micromamba'].some(isInstalled));

/** @type {(suite: string, args: readonly string[], ...subject: (string | string[])[]) => Sample} */
const sample = (suite, args, ...subject) => ({ ...SUITES[suite], args, subject: subject.flat() });
const tests = (directory) => `dev/acceptance/test/${directory}`;

/** @type {(firstSeed: number) => Record<string, Sample>} */
function simulations(firstSeed) {
  const seeds = (count) => ['--first', `${firstSeed}`, '--seeds', `${count}`];
  return {
    sim: sample('sim', seeds(20), CONSENSUS, 'dev/simulator'),
    round: {
      ...sample('agents', ['--seed', `${firstSeed}`], CONSENSUS, AGENT, DISCOVERY, DATACENTERS, 'dev/simulator'),
      command: SUITES.agents.command.with(-1, 'round'),
    },
    drills: sample('drills', seeds(1), AGENT, 'dev/simulator'),
    years: sample('years', seeds(1), DATACENTERS, 'dev/simulator'),
  };
}

/** @type {Readonly<Record<string, Sample>>} */
const PROCESSES = {
  exhaustive: sample('exhaustive', [], ['.', '../proto', '../docs/guides']),
  memory: sample('memory', [], REQUESTS, 'lib/replica', tests('memory')),
  'matrix-apart': sample('matrix-apart', ['--testPathIgnorePatterns', 'matrix/(?!paths)'], REQUESTS, tests('matrix')),
  clients: {
    ...sample('clients', ['consul-agents', 'consul-datacenters', 'vault'], CONSUL, DATACENTERS, tests('clients')),
    needs: [...SUITES.migration.needs, vault],
  },
  mesh: sample('mesh', ['sidecars', 'root-rotation'], MESH, tests('mesh')),
  migration: sample('migration', ['check, cutover, verify', 'a secondary datacenter'], CONSUL, tests('migration')),
  differences: sample('differences', ['paths', 'errors'], REQUESTS, 'dev/conformance/generated'),
  'nomad-vault': {
    ...sample('nomad-vault', [], 'health-runner', 'dev/acceptance/nomad-vault'),
    env: { PARTS: 'nomad' },
  },
  upgrade: sample('upgrade', [], STORED_DATA, AGENT, tests('upgrade')),
  'upgrade-secondary': {
    ...sample('upgrade', ['--secondary'], DATACENTERS, CONSUL, tests('upgrade')),
    needs: SUITES.migration.needs,
  },
};

/** @type {(firstSeed: number) => Record<string, Sample>} */
export const releaseProfile = (firstSeed) => ({ ...simulations(firstSeed), ...PROCESSES });
