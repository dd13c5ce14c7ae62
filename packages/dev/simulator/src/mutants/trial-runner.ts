import { fork } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Mutant } from './sample';
import type { TrialRequest, TrialResult } from './trial-process';

const DRY_CPU_SECONDS_MAX = 1_200;
/** A mutant that makes a run this many times as costly counts as found. */
const COST_FACTOR_MAX = 3;
/** The watchdog's signal, and that of a full heap. */
const EXHAUSTED = new Set(['SIGALRM', 'SIGABRT']);

/** Runs each trial in a process of its own. With a journal, it repeats none that an earlier call has finished. */
export class TrialRunner {
  cpuSeconds = 0;
  private readonly results = new Map<string, TrialResult>();

  constructor(
    private readonly all: readonly Mutant[],
    private readonly journal: string | undefined,
  ) {
    if (journal === undefined || !existsSync(journal)) return;
    for (const line of readFileSync(journal, 'utf8').split('\n').filter(Boolean))
      this.results.set(...(JSON.parse(line) as [string, TrialResult]));
  }

  /** Runs the correct code, which must pass. */
  async baseline(trial: string): Promise<TrialResult> {
    const result = await this.run(trial, { trial, mutants: this.all, isDry: true, cpuSecondsMax: DRY_CPU_SECONDS_MAX });
    if (result.finding !== undefined) throw new Error(`the trial ${trial} fails without a mutant: ${result.finding}`);
    return result;
  }

  async findingWith(trial: string, mutants: readonly Mutant[]): Promise<string | undefined> {
    const cpuSecondsMax = COST_FACTOR_MAX * (await this.baseline(trial)).cpuSeconds;
    const key = [trial, ...mutants.map(({ id }) => id)].join(' ');
    return (await this.run(key, { trial, mutants, isDry: false, cpuSecondsMax })).finding;
  }

  private async run(key: string, request: TrialRequest): Promise<TrialResult> {
    if (this.results.has(key)) return this.results.get(key)!;
    const result = await inProcess(request);
    this.results.set(key, result);
    this.cpuSeconds += result.cpuSeconds;
    if (this.journal !== undefined) appendFileSync(this.journal, `${JSON.stringify([key, result])}\n`);
    return result;
  }
}

async function inProcess(request: TrialRequest): Promise<TrialResult> {
  const execArgv = [...process.execArgv, '--max-old-space-size=3000'];
  const child = fork(join(__dirname, 'trial-process.js'), { execArgv });
  let result: TrialResult | undefined;
  child.once('message', (message: TrialResult) => {
    result = message;
    child.kill('SIGKILL');
  });
  child.send(request);
  const [code, signal] = (await once(child, 'exit')) as [number | null, string | null];
  if (result) return result;
  if (!EXHAUSTED.has(signal ?? '')) throw new Error(`the trial ${request.trial} has ended with ${signal ?? code}`);
  return { finding: 'the run has exhausted its CPU time or memory', reached: [], cpuSeconds: request.cpuSecondsMax };
}
