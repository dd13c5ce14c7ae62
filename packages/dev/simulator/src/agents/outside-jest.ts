import { resolve } from 'node:path';
import { runInThisContext } from 'node:vm';
import type * as Agents from './index';

const realProcess = runInThisContext('process') as NodeJS.Process;
const realRequire = realProcess.getBuiltinModule('node:module').createRequire(__filename);

/**
 * The compiled simulator, for tests. Jest's sandbox has a process, promises and errors of its own, which would give a seed
 * another history than `npm run sim` does.
 */
export const {
  withCluster,
  withFederation,
  createToken,
  REPLICATION_TOKEN,
  simulateAgents,
  simulateDiscovery,
  simulateFederation,
  simulateYears,
  ClusterCaYears,
  runDrill,
  planRound,
  pairsOf,
  clusterOptionsOf,
  allPairs,
  resourcesOf,
  provision,
  withFormerFault,
  foundOtherCluster,
  untilApart,
  Envoy,
  DATA_DIR,
  GATEWAY_TOKEN,
  NAMESPACE,
  PIECES_TOKEN,
  TOKENS,
} = realRequire(resolve(__dirname, '../../dist/agents')) as typeof Agents;
