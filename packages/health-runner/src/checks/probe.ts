import type { SecureContextOptions } from 'node:tls';
import { withinTimerRange } from '@tribune/platform';
import type { Observation } from '../core/check-state';

/** The agent's own certificate and authorities. Read for each connection, because they can change. */
export type AgentTls = () => Pick<SecureContextOptions, 'ca' | 'cert' | 'key'>;

/** One kind of test for a target. `run` resolves with the result, also for failures, and has its own timeout. */
export interface Probe {
  /** Resolves soon after `signal` aborts; the result is then ignored. */
  run(signal: AbortSignal): Promise<Observation>;
  /** Frees resources that are reused between runs. */
  close?(): void;
}

export const passing = (output: string): Observation => ({ status: 'passing', output });
export const warning = (output: string): Observation => ({ status: 'warning', output });
export const critical = (output: string): Observation => ({ status: 'critical', output });

/** In Go, an address or URL with a port and no host means this machine. */
export const withLocalHost = (target: string): string =>
  target.replace(/^([a-z][a-z\d+.-]*:\/\/(?:[^/?#]*@)?)?(?=:\d+(?:[/?#]|$))/i, (start) => `${start}127.0.0.1`);

/** Consul's default timeout, except for scripts. */
const PROBE_TIMEOUT_MS = 10_000;

/** Whole milliseconds, limited to the maximum of a timer. */
export const timeoutMsOf = (timeoutNs: number, defaultMs = PROBE_TIMEOUT_MS): number =>
  timeoutNs > 0 ? withinTimerRange(Math.ceil(timeoutNs / 1e6)) : defaultMs;
