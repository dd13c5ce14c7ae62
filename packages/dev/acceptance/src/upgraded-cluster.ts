import { loopbackFrom, ProcessCluster, type ProcessRequest } from '@tribune/testkit';
import { CONSUL, knowEachOther } from './beside-consul';
import { PREVIOUS } from './previous-release';

/** `npm run test:upgrade -- --secondary` sets this. */
const IS_SECONDARY = process.env.TRIBUNE_UPGRADE_SECONDARY === '1';

const primaries = new Map<ProcessCluster, ProcessCluster>();

/** Starts a cluster of the previous release, either alone or as a secondary datacenter whose primary is Consul. */
export async function startPrevious(request: ProcessRequest): Promise<ProcessCluster> {
  if (!IS_SECONDARY) return ProcessCluster.start({ ...request, program: PREVIOUS });
  const primary = await startConsul(request);
  let cluster: ProcessCluster | undefined;
  try {
    cluster = await ProcessCluster.start({ ...request, program: PREVIOUS, datacenter: 'dc2', primary });
    await knowEachOther(primary, cluster);
  } catch (error) {
    await Promise.all([cluster?.dispose(), primary.dispose()]);
    throw error;
  }
  primaries.set(cluster, primary);
  return cluster;
}

export async function disposeWithPrimary(cluster: ProcessCluster): Promise<void> {
  await Promise.all([cluster.dispose(), primaries.get(cluster)?.dispose()]);
}

function startConsul({ hasAcls, hasTls }: ProcessRequest): Promise<ProcessCluster> {
  const settings = { primary_datacenter: 'dc1', performance: { raft_multiplier: 1 } };
  const network = loopbackFrom(31);
  return ProcessCluster.start({ servers: 1, clientAgents: 0, hasAcls, hasTls, program: [CONSUL], network, settings });
}
