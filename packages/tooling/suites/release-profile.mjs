// These samples of the long suites must pass before a release. Together they may take three hours on two cores.
import { isInstalled, requirement } from './requirements.mjs';
import { SUITES } from './suites.mjs';

/**
 * A sample runs again when a file of its subject has changed. The paths are relative to `packages`.
 * @typedef {import('./suites.mjs').Suite & { subject: readonly string[] }} Sample
 */

const CONSENSUS = ['raft-core'];
const STORED_DATA = ['state-store', 'journal', 'model', 'raft-core/src/storage'];
const FOUNDATIONS = ['platform', 'formats', 'cloud', 'telemetry', 'protocol', '../proto', '../pnpm-lock.yaml'];
const AGENT = ['launcher', 'config', 'automation', 'enrolment', 'snapshots', 'agent-client', ...FOUNDATIONS];
const DISCOVERY = ['gossip', 'health-runner', 'dns-gateway', 'replica'];
const REQUESTS = ['catalog-api', 'http-api', 'pipeline', 'acl', 'tenancy', 'client-limits'];
const DATACENTERS = ['federation', 'authority'];
const MESH = ['mesh', 'xds', 'config-entry'];
const CONSUL = ['consul-rpc', 'consul-data', 'formats'];

const vault = requirement('vault or micromamba', () => ['vault', 'micromamba'].some(isInstalled));

/** @type {(suite: string, args: readonly string[], ...subject: (string | string[])[]) => Sample} */
const sample = (suite, args, ...subject) => ({ ...SUITES[suite], args, subject: subject.flat() });
const tests = (directory) => `acceptance/test/${directory}`;

/** @type {(firstSeed: number) => Record<string, Sample>} */
function simulations(firstSeed) {
  const seeds = (count) => ['--first', `${firstSeed}`, '--seeds', `${count}`];
  return {
    sim: sample('sim', seeds(20), CONSENSUS, 'simulator'),
    round: {
      ...sample('agents', ['--seed', `${firstSeed}`], CONSENSUS, AGENT, DISCOVERY, DATACENTERS, 'simulator'),
      command: SUITES.agents.command.with(-1, 'round'),
    },
    drills: sample('drills', seeds(1), AGENT, 'simulator'),
    years: sample('years', seeds(1), DATACENTERS, 'simulator'),
  };
}

/** @type {Readonly<Record<string, Sample>>} */
const PROCESSES = {
  exhaustive: sample('exhaustive', [], ['.', '../proto', '../docs/guides']),
  memory: sample('memory', [], REQUESTS, 'replica', tests('memory')),
  'matrix-apart': sample('matrix-apart', ['--testPathIgnorePatterns', 'matrix/(?!paths)'], REQUESTS, tests('matrix')),
  clients: {
    ...sample('clients', ['consul-agents', 'consul-datacenters', 'vault'], CONSUL, DATACENTERS, tests('clients')),
    needs: [...SUITES.migration.needs, vault],
  },
  mesh: sample('mesh', ['sidecars', 'root-rotation'], MESH, tests('mesh')),
  migration: sample('migration', ['check, cutover, verify', 'a secondary datacenter'], CONSUL, tests('migration')),
  differences: sample('differences', ['paths', 'errors'], REQUESTS, 'conformance/generated'),
  'nomad-vault': { ...sample('nomad-vault', [], 'health-runner', 'acceptance/nomad-vault'), env: { PARTS: 'nomad' } },
  upgrade: sample('upgrade', [], STORED_DATA, AGENT, tests('upgrade')),
  'upgrade-secondary': {
    ...sample('upgrade', ['--secondary'], DATACENTERS, CONSUL, tests('upgrade')),
    needs: SUITES.migration.needs,
  },
};

/** @type {(firstSeed: number) => Record<string, Sample>} */
export const releaseProfile = (firstSeed) => ({ ...simulations(firstSeed), ...PROCESSES });
