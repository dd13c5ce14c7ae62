import type { RunningCluster } from './running-cluster';

const REPLACE = "disable Consul's service, and start tribune agent with the same configuration and data_dir";
const UNTIL_FOLLOWING = 'until its /readyz says that it follows Consul';

/** The datacenters in the recommended order: any order works, and the primary has the most to lose. */
export const datacenterOrder = ({ primary, datacenters }: RunningCluster): readonly string[] => [
  ...datacenters.filter((name) => name !== primary),
  primary,
];

/** The steps that migrate this datacenter. */
export function stepsFor({ servers, followers, clientAgents }: RunningCluster): readonly string[] {
  return [
    'Try it without risk: tribune migrate rehearse',
    'Save the state: consul snapshot save before.snap',
    ...serverSteps(servers.slice(0, -1), servers.at(-1) ?? '', followers),
    `Compare: tribune migrate verify ${servers.length > 2 ? 'last.snap' : 'before.snap'}`,
    ...(clientAgents === 0
      ? []
      : [
          `Replace the client agents (${clientAgents}) later, or never. An agent that leaves invalidates the sessions of its node.`,
        ]),
  ];
}

/** A cutover needs two followers. */
function serverSteps(others: readonly string[], leader: string, followers: readonly string[]): readonly string[] {
  if (others.length < 2)
    return [
      `On ${[...others, leader].join(' and ')}: stop Consul, ${REPLACE}. This causes downtime. To avoid that, first add servers of Tribune with follow_consul = true, and run this check again.`,
    ];
  return [
    ...others
      .filter((name) => !followers.includes(name))
      .map((name) => `On ${name}: run consul leave, ${REPLACE}. Wait ${UNTIL_FOLLOWING}.`),
    `On ${leader}: run tribune migrate cutover, directly after consul snapshot save last.snap. Then ${REPLACE}.`,
  ];
}
