import { execFileSync } from 'node:child_process';
import { createHash, randomInt } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runSuites } from './run-suites.mjs';

/** @typedef {import('./release-profile.mjs').Sample} Sample */

/** The results of a profile. Each sample has its own file, so that several commands can run different ones at the same time. */
export class ProfileRecord {
  /**
   * @param {string} directory keeps the results and the logs
   * @param {string} sources is the directory of a git checkout in which the subjects' paths begin
   */
  constructor(directory, sources) {
    this.directory = directory;
    this.sources = sources;
    mkdirSync(directory, { recursive: true });
  }

  /** It is drawn once, so that a second attempt cannot avoid a seed that has failed. */
  get firstSeed() {
    const file = join(this.directory, 'first-seed');
    if (!existsSync(file)) writeFileSync(file, String(randomInt(1_000_000, 100_000_000)));
    return Number(readFileSync(file, 'utf8'));
  }

  /**
   * Returns the last result if it is of the present code, and otherwise whether the sample can run.
   * @param {string} name
   * @param {Sample} sample
   */
  resultOf(name, sample) {
    const last = existsSync(this.#fileOf(name)) ? JSON.parse(readFileSync(this.#fileOf(name), 'utf8')) : undefined;
    if (last?.digest === this.#digestOf(sample)) return last;
    const [result] = runSuites({ [name]: sample }, { logs: this.directory, isDryRun: true });
    return { note: last ? 'its subject has changed' : '', ...result };
  }

  /**
   * Runs a sample, unless it has passed.
   * @param {string} name
   * @param {Sample} sample
   */
  complete(name, sample) {
    if (this.resultOf(name, sample).result === 'passed') return;
    const [file, digest] = [this.#fileOf(name), this.#digestOf(sample)];
    const [result] = runSuites({ [name]: sample }, { logs: this.directory });
    writeFileSync(`${file}.new`, JSON.stringify({ ...result, digest }));
    renameSync(`${file}.new`, file);
  }

  /** @param {string} name */
  forget(name) {
    rmSync(this.#fileOf(name), { force: true });
  }

  #fileOf(name) {
    return join(this.directory, `${name}.json`);
  }

  /** The digest is of contents, so a rebase keeps a result and an uncommitted change does not. Pages and unit tests do not count. */
  #digestOf({ command, args, env, subject }) {
    const list = ['ls-files', '-z', '--cached', '--others', '--exclude-standard', '--', ...subject];
    const paths = execFileSync('git', list, { cwd: this.sources, encoding: 'utf8' }).split('\0');
    const counts = (path) => !/^$|\.md$|\/src\/.*\.test\.ts$/.test(path) && existsSync(join(this.sources, path));
    const hash = createHash('sha256').update(JSON.stringify([command, args, env]));
    for (const path of paths.filter(counts).sort()) hash.update(path).update(readFileSync(join(this.sources, path)));
    return hash.digest('hex');
  }
}
