import { DEFAULT_NAME, tenantNameProblem } from '@tribune/tenancy';
import type { AgentConfig } from '../agent-config';
import type { DecodedAgent } from '../schema/agent-fields';
import type { Report } from './addresses';

/** Reads `tenancy.enabled` of a server, which `TRIBUNE_TENANCY=1` also sets, and `partition` of a client agent. */
export function buildTenancy(given: DecodedAgent, report: Report): Pick<AgentConfig, 'enablesTenancy' | 'partition'> {
  const partition = given.server ? DEFAULT_NAME : namedPartition(given);
  const problem = partitionProblem(partition, given);
  if (problem !== undefined) report('partition', problem);
  return { partition, enablesTenancy: given.tenancy.enabled || process.env.TRIBUNE_TENANCY === '1' };
}

const namedPartition = ({ partition }: DecodedAgent): string => partition.toLowerCase() || DEFAULT_NAME;

function partitionProblem(partition: string, { segment }: DecodedAgent): string | undefined {
  if (partition === DEFAULT_NAME) return undefined;
  if (segment !== '') return 'cannot be combined with segment; network segments exist only in the partition "default"';
  const problem = tenantNameProblem(partition);
  return problem && `${problem}, got ${JSON.stringify(partition)}`;
}

export function tenancyWarnings(given: DecodedAgent, config: AgentConfig): readonly string[] {
  const warnings: string[] = [];
  const decides = config.mode === 'server' && config.primaryDatacenter === config.datacenter;
  if (given.tenancy.enabled && !decides)
    warnings.push('tenancy.enabled has no effect here: the servers of the primary datacenter decide it for all agents');
  if (namedPartition(given) !== config.partition)
    warnings.push('partition has no effect here: servers are always in the partition "default"');
  // The switch is in the cluster's state, so the files can only show that it is on.
  if (given.dns_config.prefer_namespace && !config.enablesTenancy && config.partition === DEFAULT_NAME)
    warnings.push(
      'dns_config.prefer_namespace has no effect while namespaces are disabled: "tribune operator tenancy show" tells whether they are',
    );
  return warnings;
}
