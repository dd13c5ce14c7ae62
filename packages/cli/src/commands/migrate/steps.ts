import type { RunningCluster } from './running-cluster';

/** The datacenters in the order in which they are migrated. */
export const datacenterOrder = ({ primary, datacenters }: RunningCluster): readonly string[] => [
  primary,
  ...datacenters.filter((name) => name !== primary),
];

/** The steps that migrate this datacenter. */
export function stepsFor({ datacenter, primary, servers, clientAgents }: RunningCluster): readonly string[] {
  return [
    ...(primary === datacenter ? [] : [`Migrate the primary datacenter ${primary}, unless it already runs Tribune.`]),
    'Save the state: consul snapshot save before.snap',
    `On ${servers.join(', then ')}: run consul leave, disable Consul's service, and start tribune agent with the same configuration and data_dir.`,
    'Compare: tribune migrate verify before.snap',
    ...(clientAgents === 0
      ? []
      : [
          `Replace the client agents (${clientAgents}) later, or never. An agent that leaves ends the sessions of its node.`,
        ]),
  ];
}
