import type { MetricReading } from '@tribune/platform';
import type { AgentTokenName } from './agent-tokens';

/** Operations on the whole agent. */
export interface ControlApi {
  /** Reloads the configuration. Returns the problems that prevented it, or none. */
  reload(): Promise<readonly string[]>;
  /** Leaves the cluster gracefully, then stops the agent; resolves when it has left. */
  leave(): Promise<void>;
  /** Changes one of the agent's own access tokens; '' removes it. */
  setToken(name: AgentTokenName, secret: string): Promise<void>;
}

/** The metrics of a program that runs some pieces of an agent. */
export interface ProgramMetrics {
  /** It is the same for all pieces of one program, whose metrics count once. */
  readonly program: string;
  readonly readings: readonly MetricReading[];
}

/** `control.v1`: reads these metrics, or all without names. */
export type ReadMetrics = (names?: readonly string[]) => Promise<ProgramMetrics>;
