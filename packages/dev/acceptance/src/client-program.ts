import { type ChildProcess, execFile, spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { basename, delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { ROOT } from '@tribune/testkit';

/** Kept between runs. Delete it to install everything again. */
const INSTALLED = join(ROOT, '.tribune/clients');
const OUTPUT_BYTES_MAX = 64 << 20;
/** A compiler on an overloaded machine. */
const RUN_MS_MAX = 30 * 60_000;
/** A program that has not stopped by then is killed. Consul 1.22 can deadlock if it applies log entries while it shuts down. */
const STOP_MS_MAX = 15_000;

type Environment = Readonly<Record<string, string>>;

interface Surroundings {
  readonly cwd?: string;
  readonly environment?: Environment;
}

/** The tests of one client. They need one of these programs: an installer, or the client itself. Without it they are skipped. */
export function describeClient(name: string, programs: readonly string[], tests: () => void): void {
  if (programs.some(isInstalled)) describe(name, tests);
  else test.skip(`${name}: not run, needs ${programs.join(' or ')}`, () => undefined);
}

export function isInstalled(program: string): boolean {
  return spawnSync('sh', ['-c', `command -v ${program}`]).status === 0;
}

type Install = (folder: string) => Promise<unknown>;

/** Concurrent tests ask for the same client. */
const installations = new Map<string, Promise<string>>();

/** The folder with this version of a client. `install` fills it, unless an earlier run did. */
export function installed(name: string, install: Install): Promise<string> {
  if (!installations.has(name)) installations.set(name, filled(join(INSTALLED, name), install));
  return installations.get(name)!;
}

async function filled(folder: string, install: Install): Promise<string> {
  if (existsSync(folder)) return folder;
  const unfinished = `${folder}.unfinished`;
  rmSync(unfinished, { recursive: true, force: true });
  mkdirSync(unfinished, { recursive: true });
  await install(unfinished);
  renameSync(unfinished, folder);
  return folder;
}

/** What a program prints to standard output. Fails with all of its output if it does. */
export async function run(
  program: string,
  args: readonly string[],
  { cwd, environment }: Surroundings = {},
): Promise<string> {
  const options = { cwd, env: { ...process.env, ...environment }, maxBuffer: OUTPUT_BYTES_MAX, timeout: RUN_MS_MAX };
  try {
    return (await promisify(execFile)(program, args, options)).stdout;
  } catch (error) {
    const { message, stdout } = error as { message: string; stdout: string };
    throw new Error(`${message}\n${stdout.slice(-4000)}`, { cause: error });
  }
}

/** A client that runs until it is stopped. */
export class RunningClient {
  private readonly process: ChildProcess;
  output = '';

  constructor(program: string, args: readonly string[], { cwd, environment }: Surroundings = {}) {
    this.process = spawn(program, args, { cwd, env: { ...process.env, ...environment } });
    for (const stream of [this.process.stdout!, this.process.stderr!])
      stream.setEncoding('utf8').on('data', (text: string) => (this.output += text));
  }

  signal(signal: NodeJS.Signals): void {
    this.process.kill(signal);
  }

  async stop(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    if (this.process.exitCode !== null || this.process.signalCode !== null) return;
    const ended = new Promise((resolve) => this.process.once('exit', resolve));
    this.process.kill(signal);
    const deadline = setTimeout(() => this.process.kill('SIGKILL'), STOP_MS_MAX);
    await ended;
    clearTimeout(deadline);
  }
}

/** A program of the Go module proxy, such as `github.com/x/y@v1.0.0`. */
export async function goProgram(module: string): Promise<string> {
  const name = basename(module);
  const folder = await installed(name, (target) => run('go', ['install', module], { environment: { GOBIN: target } }));
  return join(folder, name.split('@')[0]!);
}

/** The environment in which Python finds these packages of PyPI. */
export async function pythonPackages(name: string, packages: readonly string[]): Promise<Environment> {
  const folder = await installed(name, (target) =>
    run('python3', ['-m', 'pip', 'install', '--quiet', '--target', target, ...packages]),
  );
  return { PYTHONPATH: folder };
}

/** The environment in which a program of Debian runs. Its packages are unpacked, not installed, so nobody has to be root. */
export async function debianProgram(program: string, name = program): Promise<Environment> {
  if (isInstalled(program)) return {};
  const folder = await installed(`debian-${name}`, async (target) => {
    const plan = await run('apt-get', ['--simulate', 'install', name]);
    const missing = [...plan.matchAll(/^Inst (\S+)/gm)].map(([, dependency]) => dependency!);
    if (missing.length > 0) await run('apt-get', ['download', ...missing], { cwd: target });
    for (const file of readdirSync(target)) await run('dpkg', ['--extract', file, '.'], { cwd: target });
  });
  const libraries = join(folder, 'usr/lib');
  const folders = existsSync(libraries) ? readdirSync(libraries).map((each) => join(libraries, each)) : [];
  return {
    PATH: pathWith(join(folder, 'usr/sbin'), join(folder, 'usr/bin'), '/usr/sbin'),
    LD_LIBRARY_PATH: folders.join(delimiter),
  };
}

/** The environment in which a program runs: the installed one, or that of a package of conda-forge (`name=version`). */
export async function condaProgram(program: string, packageName: string): Promise<Environment> {
  return isInstalled(program) ? {} : condaPackage(packageName);
}

/** The environment in which the programs of a package of conda-forge come first. */
export async function condaPackage(packageName: string): Promise<Environment> {
  const folder = await installed(`conda-${packageName}`, (target) =>
    run('micromamba', ['create', '--yes', '--prefix', target, '--channel', 'conda-forge', packageName]),
  );
  return { PATH: pathWith(join(folder, 'bin')) };
}

/** The PATH with these folders first. */
export const pathWith = (...folders: readonly string[]): string => [...folders, process.env.PATH].join(delimiter);
