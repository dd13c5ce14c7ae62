import { addressOf } from '@tribune/http-api/address';
import { foregroundClock, sleep, withTimeLimit } from '@tribune/platform';
import { messageOf } from '@tribune/platform/coded-error';
import { goTime } from '../../output/go-time';
import type { Terminal } from '../../terminal/terminal';
import type { Capture } from './capture';

export interface Recording {
  readonly targets: readonly string[];
  readonly durationMs: number;
  readonly intervalMs: number;
}

const DYNAMIC: readonly string[] = ['metrics', 'logs', 'pprof'];

/** Records what changes over time, until the time is over or the command is interrupted. Errors are printed. */
export async function recordFor(into: Capture, recording: Recording, terminal: Terminal): Promise<void> {
  if (!recording.targets.some((one) => DYNAMIC.includes(one))) return;
  const interrupted = terminal.interrupted();
  const fail = (error: unknown): void =>
    terminal.printError(`==> Error encountered during collection: ${messageOf(error)}`);
  const ended = withTimeLimit(interrupted, recording.durationMs);
  const works = [recordMoments(into, recording, ended, terminal), ...streams(into, recording, interrupted, ended)];
  for (const { reason } of (await Promise.allSettled(works)).filter((one) => one.status === 'rejected')) fail(reason);
  if (interrupted.aborted) fail(new Error('stopping collection due to shutdown signal'));
}

async function recordMoments(
  into: Capture,
  { targets, intervalMs }: Recording,
  ended: AbortSignal,
  terminal: Terminal,
): Promise<void> {
  const say = (what: string, at: Date, count: number): void =>
    terminal.print(`==> ${what} ${goTime(at.toISOString())} (${count})`);
  const take = async (at: Date): Promise<void> => (targets.includes('pprof') ? into.moment(at) : undefined);
  say('Beginning capture interval', new Date(), 0);
  for (let count = 0; !ended.aborted; count++) {
    const at = new Date();
    await take(at);
    say('Capture successful', at, count);
    await sleep(foregroundClock, intervalMs, ended);
  }
}

function streams(
  into: Capture,
  { targets, durationMs, intervalMs }: Recording,
  interrupted: AbortSignal,
  ended: AbortSignal,
): Promise<void>[] {
  const profileOf = (profile: string, ms: number) =>
    addressOf('GET /debug/pprof/{profile}', { profile, seconds: Math.floor(ms / 1000) });
  // Profiles arrive at the end of their time.
  const cpu = { ...profileOf('profile', durationMs), signal: interrupted };
  const trace = { ...profileOf('trace', intervalMs), signal: interrupted };
  const logs = { ...addressOf('GET /v1/agent/monitor', { loglevel: 'TRACE' }), signal: ended };
  const metrics = { ...addressOf('GET /v1/agent/metrics/stream'), signal: ended };
  return [
    ...(targets.includes('pprof')
      ? [
          into.download('profile.prof', cpu, 'failed to collect cpu profile'),
          into.download('trace.out', trace, 'failed to collect trace'),
        ]
      : []),
    ...(targets.includes('logs') ? [into.download('consul.log', logs, 'failed to collect logs')] : []),
    ...(targets.includes('metrics') ? [into.download('metrics.json', metrics, 'failed to collect metrics')] : []),
  ];
}
