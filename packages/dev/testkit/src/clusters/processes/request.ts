import type { AgentPorts, Program } from '../../agents/agent-process';
import type { TlsVariant } from '../certificates';
import { type ClusterDescription, describeCluster } from '../description';
import { TOKENS } from '../production-shape';
import type { Network } from './network';
import type { ProcessCluster } from './process-cluster';
import { seedOfTest } from './running-test';

/** An agent before it has a configuration. */
export interface Member {
  /** The agents are numbered in the order of their creation, so the servers come first. */
  readonly index: number;
  readonly name: string;
  readonly isServer: boolean;
  readonly ports: AgentPorts;
}

/** What a test asks of a cluster of real processes. */
export interface ProcessRequest extends Partial<ClusterDescription>, TlsVariant {
  /** @default dc1 */
  readonly datacenter?: string;
  /** The cluster is a secondary datacenter of this one, and shares its CA and its tokens. */
  readonly primary?: ProcessCluster;
  /** The agents begin with this program, such as an earlier release or Consul. `AgentProcess.run` changes it for one agent. */
  readonly program?: Program;
  /** The cluster closes it at its end. The default is 127.0.0.1. */
  readonly network?: Network;
  /** These replace entries of `acl.tokens` on all agents. */
  readonly tokens?: Readonly<Record<string, string | undefined>>;
  /** Returns further configuration of one agent. As in `settings`, a key replaces its whole block. */
  readonly settingsOf?: (member: Member) => object;
  /** Returns the whole `ports` block of an agent. For `auto_encrypt`, a client agent needs the `server` port of a server. */
  readonly portsOf?: (index: number) => AgentPorts | Promise<AgentPorts>;
  readonly environment?: Readonly<Record<string, string>>;
  /** The data and certificates go here, and each agent logs to `<name>.log`. The logs outlast the cluster. */
  readonly directory?: string;
  /** Each agent gets its own session and process group. This needs `directory`. */
  readonly isDetached?: boolean;
}

/** The cluster has no ACLs, no TLS and no gossip key, so any agent can join it. */
export const UNSECURED = { hasAcls: false, hasTls: false } as const satisfies ProcessRequest;

/** Requests without a token have all permissions. */
export const OPERATOR_BY_DEFAULT = { tokens: { default: TOKENS.operator } } as const satisfies ProcessRequest;

/** The seed chooses nothing, as measurements need it. */
export const UNVARIED = { layout: 'combined', sizes: 'default' } as const satisfies ProcessRequest;

/** Completes a request. Only this build is known to have tenants, layouts and sizes, and a federation agrees on its sizes. */
export function describeProcesses(request: ProcessRequest): ClusterDescription {
  const { seed = seedOfTest(), hasAcls, hasTenants, hasTls, sizes } = request.primary?.description ?? {};
  const ofProgram = request.program === undefined ? {} : { ...UNVARIED, hasTenants: false };
  return describeCluster({ seed, hasAcls, hasTenants, hasTls, sizes, ...ofProgram, ...request });
}
