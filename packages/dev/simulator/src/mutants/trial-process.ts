import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { editModule } from '../machine/module-registry';
import { wrap, wrappingOf, type Wrapping } from './mutations';
import { PACKAGES, type Mutant } from './sample';
import { TRIALS } from './trials';

export interface TrialRequest {
  readonly trial: string;
  readonly mutants: readonly Mutant[];
  /** The code stays correct, and only notes which of the mutants' places it reaches. */
  readonly isDry: boolean;
  readonly cpuSecondsMax: number;
}

export interface TrialResult {
  readonly finding?: string | undefined;
  readonly reached: readonly string[];
  readonly cpuSeconds: number;
}

/** A mutant can loop forever, so another thread watches. It goes by CPU time, which a busy machine does not change. */
const WATCHDOG = `
  const { workerData } = require('node:worker_threads');
  setInterval(() => process.cpuUsage().user > workerData * 1e6 && process.kill(process.pid, 'SIGALRM'), 1000);`;

const noting = ({ id }: Mutant): Wrapping => [`(globalThis.reachedMutants.add('${id}'), `, ')'];

async function perform({ trial, mutants, isDry, cpuSecondsMax }: TrialRequest): Promise<TrialResult> {
  new Worker(WATCHDOG, { eval: true, workerData: cpuSecondsMax, execArgv: [] }).unref();
  const reachedMutants = new Set<string>();
  Object.assign(globalThis, { reachedMutants });
  for (const path of new Set(mutants.map((one) => one.path))) {
    const own = mutants.filter((one) => one.path === path);
    editModule(join(PACKAGES, path), (code) => wrap(code, own, isDry ? noting : wrappingOf));
  }
  const finding = await TRIALS[trial]!();
  const { user, system } = process.cpuUsage();
  return { finding, reached: [...reachedMutants], cpuSeconds: Math.ceil((user + system) / 1e6) };
}

process.once('disconnect', () => process.exit());
process.once('message', (request: TrialRequest) => void perform(request).then((result) => process.send!(result)));
