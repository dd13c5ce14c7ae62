import { basename } from 'node:path';

/** A line is printed at least this often. */
const SILENCE_MS_MAX = 15_000;

/** Prints how many test files have run, with each result and whenever there has been none for a while. */
export class Progress {
  #startMs = performance.now();
  #total;
  #done = 0;
  /** @type {Set<import('./jobs.mjs').Job>} */
  #running = new Set();
  #reminder = setInterval(
    () => this.print(`running ${this.#runningPackages().join(', ') || 'the build'}`),
    SILENCE_MS_MAX,
  );

  /** @param {readonly import('./jobs.mjs').Job[]} jobs */
  constructor(jobs) {
    this.#total = jobs.reduce((sum, { fileCount }) => sum + fileCount, 0);
  }

  /** @param {import('./jobs.mjs').Job} job */
  started(job) {
    this.#running.add(job);
  }

  /** @param {import('./jobs.mjs').Job} job */
  ended(job) {
    this.#running.delete(job);
    this.#done += job.fileCount;
  }

  /** @param {string} text */
  print(text) {
    const seconds = Math.round((performance.now() - this.#startMs) / 1000);
    console.log(`[${String(seconds).padStart(3)} s, ${this.#done}/${this.#total} files] ${text}`);
    this.#reminder.refresh();
  }

  close() {
    clearInterval(this.#reminder);
  }

  #runningPackages() {
    return [...new Set([...this.#running].map(({ task }) => basename(task.directory)))];
  }
}
