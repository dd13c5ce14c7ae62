import type { MetricReading } from '@tribune/platform';
import type { AgentTokenName } from './agent-tokens';

/** `control.v1`: operations on the whole agent. In-process object or {@link connectControl}. */
export interface ControlApi {
  /** Reloads the configuration. Returns the problems that prevented it, or none. */
  reload(): Promise<readonly string[]>;
  /** Leaves the cluster gracefully, then stops the agent; resolves when it has left. */
  leave(): Promise<void>;
  /** Changes one of the agent's own access tokens; '' removes it. */
  setToken(name: AgentTokenName, secret: string): Promise<void>;
}

/** The metrics of a program, with those of the processes that it has started. */
export interface ProgramMetrics {
  /** It is the same for all pieces of one program, whose metrics count once. */
  readonly program: string;
  readonly readings: readonly MetricReading[];
}

/** What a program that runs some pieces of an agent offers to the others. */
export interface PieceControl extends ControlApi {
  metrics(names?: readonly string[]): Promise<ProgramMetrics>;
}
