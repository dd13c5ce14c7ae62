import { formatGoDuration } from '@tribune/http-api';
import { foregroundClock, systemClock } from '@tribune/platform';
import { startChild } from '@tribune/platform/child';
import type { Observation } from '../../core/check-state';
import { TailBuffer } from '../../core/output';
import { critical, passing, warning, type Probe } from '../probe';

export interface ScriptProbeOptions {
  /** Program and arguments. No shell is used unless the program is one. */
  readonly args: readonly string[];
  readonly timeoutMs: number;
  readonly outputBytesMax: number;
}

/** Consul's default timeout for scripts. */
export const SCRIPT_TIMEOUT_MS = 30_000;
const LAST_OUTPUT_MS = 1_000;

/** Exit code 0 is passing, 1 warning, everything else critical. After the timeout the whole process group is killed. */
export function scriptProbe({ args, timeoutMs, outputBytesMax }: ScriptProbeOptions): Probe {
  return {
    async run(signal) {
      const output = new TailBuffer(outputBytesMax);
      const child = startChild(args, { hasGroup: true });
      let timedOut = false;
      const abandon = (): void => {
        child.kill('SIGKILL');
        // A program that has left the group must not hold the check for ever.
        void child.ended.then(() => systemClock.setTimer(LAST_OUTPUT_MS, () => child.output.destroy()));
      };
      const limit = foregroundClock.setTimer(timeoutMs, () => {
        timedOut = true;
        abandon();
      });
      signal.addEventListener('abort', abandon, { once: true });
      if (signal.aborted) abandon();
      child.output.on('data', (chunk: Buffer) => output.write(chunk));
      // A run ends when its output is closed, so that two runs never overlap.
      const [end] = await Promise.all([child.ended, new Promise((closed) => child.output.once('close', closed))]);
      limit.cancel();
      signal.removeEventListener('abort', abandon);
      if (end.kind === 'notStarted') return critical(end.failure);
      return timedOut ? timeoutOf(timeoutMs, output) : observationOf(end.code, output.toString());
    },
  };
}

function observationOf(code: number | null, output: string): Observation {
  if (code === 0) return passing(output);
  return code === 1 ? warning(output) : critical(output);
}

function timeoutOf(timeoutMs: number, output: TailBuffer): Observation {
  const text = `Timed out (${formatGoDuration(timeoutMs * 1e6)}) running check`;
  return critical(output.isEmpty ? text : `${text}\n\n${output}`);
}
