// Many tests wait for most of their time, and others only compute. The pool therefore starts another job whenever a core is idle.
import { availableParallelism, cpus, totalmem } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';

const CORES = availableParallelism();
const JOB_BYTES = 2 ** 30;
const JOBS_MAX = Math.min(4 * CORES, Math.ceil(totalmem() / JOB_BYTES));
/** This many jobs run even on a busy machine. No task has more at a time, because its jobs tend to get busy together. */
const JOBS_USUAL = Math.min(CORES + 1, JOBS_MAX);
const IDLE_CORES_MIN = 0.3;
const SAMPLE_MS = 250;

const busyMs = () => cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys + times.irq, 0);

async function measureIdleCores() {
  const [busyBeforeMs, startMs] = [busyMs(), performance.now()];
  await sleep(SAMPLE_MS);
  return CORES - (busyMs() - busyBeforeMs) / (performance.now() - startMs);
}

/**
 * Runs all jobs, the longest first, so that the short ones fill the gaps at the end. The build leaves about one core idle,
 * which the jobs that do not need it use meanwhile.
 *
 * @param {readonly import('./jobs.mjs').Job[]} jobs
 * @param {Promise<void>} built
 * @param {(job: import('./jobs.mjs').Job) => Promise<void>} run
 * @returns {Promise<void>}
 */
export async function runInPool(jobs, built, run) {
  const waiting = jobs.toSorted((a, b) => b.seconds - a.seconds);
  const running = new Map();
  let isBuilt = false;
  const building = built.then(() => (isBuilt = true));
  const hasRoom = ({ task, needsBuild }) =>
    isBuilt
      ? [...running.keys()].filter((job) => job.task === task).length < JOBS_USUAL
      : !needsBuild && running.size < CORES - 1;
  const isDue = ({ task, isLast }) =>
    !isLast || [...waiting, ...running.keys()].every((job) => job.task !== task || job.isLast);
  const canStart = (job) => isDue(job) && hasRoom(job);
  for (let idleCores = 0; waiting.length > 0; idleCores = await measureIdleCores()) {
    const wanted = Math.max(JOBS_USUAL, Math.min(JOBS_MAX, running.size + (idleCores >= IDLE_CORES_MIN ? 1 : 0)));
    while (running.size < wanted && waiting.some(canStart)) {
      const [job] = waiting.splice(waiting.findIndex(canStart), 1);
      const ended = run(job).then(() => running.delete(job));
      running.set(job, ended);
    }
  }
  await Promise.all([building, ...running.values()]);
}
