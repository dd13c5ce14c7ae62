import type { Program } from '../../machine/programs';
import type { Agent } from '../deployment';

/** What the applications need of their machine, be it simulated or real. */
export interface Host {
  /** Without it, no application has a script check, a Docker check or a definition in a file. */
  readonly agentMachines?: AgentMachines;
  /** Loads one of Node's modules. */
  require<T>(name: string): T;
  /** Gives the machine a further IPv4 address, which all agents reach. */
  newAddress(): string;
  /** Runs `tribune` with these words and the operator's token. */
  command(agent: Agent, line: string): Promise<{ readonly code: number; readonly printed: string }>;
}

export interface AgentMachines {
  /** Installs a program on all of them, and in all their containers. */
  install(name: string, program: Program): { close(): void };
  /** Replaces the services in an agent's configuration file. */
  define(agent: Agent, services: readonly object[]): void;
}
