import type { AgentProcess } from '../../agents/agent-process';

/** Where an agent runs. */
export interface Place {
  readonly bind: string;
  readonly advertise: string;
  /** The address of its APIs. The default is `bind`. */
  readonly client?: string;
  /** The words before its command, such as `ip netns exec`. */
  readonly prefix: readonly string[];
}

/** The network between the agents of a cluster. The client agents come after the servers. */
export interface Network {
  /** It carries no WAN gossip. */
  readonly isLanOnly?: boolean;
  place(index: number): Place;
  /** The cluster calls this before any agent starts. */
  open?(agents: readonly AgentProcess[]): Promise<void>;
  close?(): Promise<void>;
}

const placeAt = (address: string): Place => ({ bind: address, advertise: address, prefix: [] });

/** All agents share the one loopback address that every operating system has. */
export const LOOPBACK: Network = { place: () => placeAt('127.0.0.1') };

/** Each agent has its own address, from `127.0.0.<first>` on. This needs Linux. */
export const loopbackFrom = (first: number): Network => ({ place: (index) => placeAt(`127.0.0.${first + index}`) });
