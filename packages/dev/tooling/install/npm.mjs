// Downloads with the user's own npm, so that its registry, proxy, credentials, timeouts and cache apply.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from './checkout.mjs';

/** By default npm pauses for 10 and then 60 seconds between attempts, which delays the error of a machine without a network. */
const DEFAULT_RETRIES = { 'fetch-retries': 2, 'fetch-retry-mintimeout': 10_000, 'fetch-retry-maxtimeout': 60_000 };
const SHORT_PAUSES = { npm_config_fetch_retry_mintimeout: '1000', npm_config_fetch_retry_maxtimeout: '1000' };

/** A package was not downloaded. `output` is what npm has printed. */
export class DownloadError extends Error {
  /** @param {string} wanted @param {string} output */
  constructor(wanted, output) {
    super(`cannot download ${wanted} with npm\n${output}`);
    this.output = output;
  }
}

/** On Windows `npm` is a batch file, which needs a shell. Within `npm run`, its script is known. */
function npm(words, env) {
  const script = process.env.npm_execpath;
  const [command, ...first] = script?.endsWith('npm-cli.js') ? [process.execPath, script] : ['npm'];
  const { status, stdout, stderr, error } = spawnSync(command, [...first, ...words], {
    cwd: root,
    encoding: 'utf8',
    env,
  });
  return { isDone: status === 0, stdout, output: error?.message ?? stderr.trim() };
}

let configuration;

/** @returns {Record<string, unknown>} */
export function npmConfiguration() {
  if (configuration) return configuration;
  const { isDone, stdout } = npm(['config', 'list', '--json'], process.env);
  return (configuration = isDone ? JSON.parse(stdout) : {});
}

/**
 * The environment for npm, npx and pnpm. They take what they have cached without asking the registry.
 *
 * @returns {NodeJS.ProcessEnv}
 */
export function npmEnvironment() {
  const hasOwnRetries = Object.entries(DEFAULT_RETRIES).some(([key, value]) => npmConfiguration()[key] !== value);
  const pauses = hasOwnRetries ? {} : SHORT_PAUSES;
  return { npm_config_prefer_offline: 'true', npm_config_update_notifier: 'false', ...pauses, ...process.env };
}

/** npm looks for a version only in its cached list of versions, however old that is, unless it is told to ask the registry. */
function pack(wanted, directory) {
  const words = ['pack', '--loglevel=error', '--pack-destination', directory, wanted];
  const cached = npm(words, npmEnvironment());
  const isStale = !cached.isDone && cached.output.includes('ETARGET');
  const last = isStale ? npm([...words, '--prefer-offline=false', '--prefer-online'], npmEnvironment()) : cached;
  if (!last.isDone) throw new DownloadError(wanted, last.output);
}

/**
 * Downloads a package, and returns what `read` makes of its archive.
 *
 * @template T
 * @param {string} name
 * @param {string} version
 * @param {string | undefined} integrity the digest that the archive must have, besides the one that the registry names
 * @param {(archive: string) => T} read
 * @returns {T}
 */
export function withArchive(name, version, integrity, read) {
  const directory = mkdtempSync(join(tmpdir(), 'tribune-package-'));
  try {
    pack(`${name}@${version}`, directory);
    const archive = join(directory, readdirSync(directory)[0]);
    const digest = `sha512-${createHash('sha512').update(readFileSync(archive)).digest('base64')}`;
    if (digest !== (integrity ?? digest)) throw new Error(`${name}@${version} is not the package that was expected`);
    return read(archive);
  } finally {
    rmSync(directory, { recursive: true });
  }
}
