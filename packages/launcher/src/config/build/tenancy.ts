import { DEFAULT_NAME, tenantNameProblem } from '@tribune/model';
import type { AgentConfig } from '../agent-config';
import type { DecodedAgent } from '../schema/agent-fields';
import type { Report } from './addresses';

/** Reads `tenancy.enabled` of a server, which `TRIBUNE_TENANCY=1` also sets, and `partition` of a client agent. */
export function buildTenancy(given: DecodedAgent, report: Report): Pick<AgentConfig, 'enablesTenancy' | 'partition'> {
  const partition = given.partition.toLowerCase() || DEFAULT_NAME;
  const problem = partitionProblem(partition, given);
  if (problem !== undefined) report('partition', problem);
  return { partition, enablesTenancy: given.tenancy.enabled || process.env.TRIBUNE_TENANCY === '1' };
}

function partitionProblem(partition: string, { server, segment }: DecodedAgent): string | undefined {
  if (partition === DEFAULT_NAME) return undefined;
  if (server) return 'can only be set on a client agent; servers are in the partition "default"';
  if (segment !== '') return 'cannot be combined with segment; network segments exist only in the partition "default"';
  const problem = tenantNameProblem(partition);
  return problem && `${problem}, got ${JSON.stringify(partition)}`;
}

export function tenancyWarnings({ tenancy }: DecodedAgent, config: AgentConfig): readonly string[] {
  const decides = config.mode === 'server' && config.primaryDatacenter === config.datacenter;
  return tenancy.enabled && !decides
    ? ['tenancy.enabled has no effect here: the servers of the primary datacenter decide it for all agents']
    : [];
}
