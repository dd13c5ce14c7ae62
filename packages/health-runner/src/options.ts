import type { AgentTls } from './checks/probe';
import {
  CONSUL_VERSION,
  DEFAULT_ADDRESS_RULES,
  type AddressRules,
  type Clock,
  type Logger,
  type Metrics,
  type Random,
  type StateFiles,
} from '@tribune/platform';
import type { CheckDefinition, ServiceDefinition } from '@tribune/model';
import type { AgentTokens, LocalNode, StateApi } from '@tribune/protocol';
import type { View } from '@tribune/state-store';
import { DEFAULT_NAME, type Tenancy } from '@tribune/tenancy';
import { SYSTEM } from '@tribune/platform/system';
import type { ViewOfToken } from './checks/alias/token-views';

export interface HealthRunnerOptions {
  readonly node: LocalNode;
  /** The admin partition of the node. @default 'default' */
  readonly partition?: string;
  /** Directory for registrations; without it they are kept in memory (`-dev`). */
  readonly dataDir?: string;
  /** From configuration files. */
  readonly services?: readonly ServiceDefinition[];
  readonly checks?: readonly CheckDefinition[];
  /**
   * Scripts from the API and from files: every client of the API can then run programs on this machine. @default false
   */
  readonly enableScriptChecks?: boolean;
  /** Scripts from configuration files only. @default false */
  readonly enableLocalScriptChecks?: boolean;
  /** Maximum delay of a new output of a passing check, in nanoseconds; 0 syncs it at once. @default 5 min */
  readonly checkUpdateIntervalNs?: number;
  /** Maximum output of a check in bytes. @default 4096 */
  readonly checkOutputMaxSize?: number;
  /** Sync the status only. @default false */
  readonly discardCheckOutput?: boolean;
  /** Interval of full syncs in clusters of up to 128 nodes, milliseconds. @default 60 s */
  readonly syncIntervalMs?: number;
  /** Maximum delay after a failed sync, milliseconds. @default 15 s */
  readonly syncRetryMaxMs?: number;
  /** How long the response to a change waits for its sync, in milliseconds. 0 does not wait. @default 3 s */
  readonly syncWaitMs?: number;
  /** Ports for sidecars without one, inclusive. @default 21000 to 21255 */
  readonly sidecarPorts?: PortRange;
  /** Where proxies pass on the checks of their service, inclusive. @default 21500 to 21755 */
  readonly exposePorts?: PortRange;
  /** On a server: whether it runs its share of the checks of instances without an agent. @default it has no share */
  readonly leasedChecks?: { readonly isEnabled: boolean };
  /** The agent was restarting for this many milliseconds, in which no TTL could be renewed. @default 0 */
  readonly restartMs?: number;
  /** On a server: runs its share of the checks of external nodes. @default it runs none */
  readonly externalChecks?: { readonly nodeMeta: Readonly<Record<string, string>> };
  /** Where the checks of leased instances, external nodes and other machines may connect. @default to all but the special addresses */
  readonly checkNetworks?: AddressRules;
  /** Where the Docker engine listens. @default `DOCKER_HOST`, or else unix:///var/run/docker.sock */
  readonly dockerHost?: string;
}

export interface PortRange {
  readonly min: number;
  readonly max: number;
}

type Optional = 'dataDir' | 'leasedChecks' | 'externalChecks';
export type HealthRunnerSettings = Required<Omit<HealthRunnerOptions, Optional>> & Pick<HealthRunnerOptions, Optional>;

export interface HealthRunnerCollaborators {
  readonly state: StateApi;
  readonly view: View;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** The files below `dataDir`. @default those on the local disk */
  readonly files?: StateFiles;
  /** For writes to the catalog. @default none */
  readonly tokens?: AgentTokens;
  /** Whether the view has only the rows that the agent's token may read. @default never */
  readonly isViewPartial?: () => boolean;
  /** @default aliases of other nodes read `view` */
  readonly viewOfToken?: ViewOfToken;
  /** Whether the cluster has namespaces and partitions. @default as the view says */
  readonly tenancy?: Tenancy;
  /** Number of members of the cluster, for the interval of full syncs. @default the nodes in the view */
  readonly clusterSize?: () => number;
  /** With which a server writes the results of the checks that belong to no agent. @default none */
  readonly serverToken?: () => string;
  /** Checks over TLS use it, too. @default the authorities of the system, and no certificate */
  readonly agentTls?: AgentTls;
}

const DEFAULTS: Omit<HealthRunnerSettings, 'node' | 'dataDir'> = {
  partition: DEFAULT_NAME,
  services: [],
  checks: [],
  enableScriptChecks: false,
  enableLocalScriptChecks: false,
  checkUpdateIntervalNs: 300e9,
  checkOutputMaxSize: 4096,
  discardCheckOutput: false,
  syncIntervalMs: 60_000,
  syncRetryMaxMs: 15_000,
  syncWaitMs: 3_000,
  sidecarPorts: { min: 21_000, max: 21_255 },
  exposePorts: { min: 21_500, max: 21_755 },
  checkNetworks: DEFAULT_ADDRESS_RULES,
  restartMs: 0,
  dockerHost: SYSTEM.dockerHost,
};

export function settingsOf(options: HealthRunnerOptions): HealthRunnerSettings {
  const given = Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));
  const dockerHost = process.env.DOCKER_HOST || DEFAULTS.dockerHost;
  return { ...DEFAULTS, dockerHost, ...given, node: { ...options.node, meta: nodeMetaOf(options.node.meta) } };
}

/** Like Consul's agents, with the network segment (there is one) and the version. */
export const nodeMetaOf = (given: Readonly<Record<string, string>>): Readonly<Record<string, string>> => ({
  'consul-network-segment': '',
  'consul-version': CONSUL_VERSION,
  ...given,
});
