import { spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import { messageOf } from '@tribune/platform';
import { DRILL_NAMES, runDrill } from './index';

const USAGE = `sim drills [NAME…] --seeds 5 [--first 1] [--log]   runs these drills, or all: ${DRILL_NAMES.join(', ')}`;

const say = (line: string): void => void process.stdout.write(`${line}\n`);

async function main(): Promise<void> {
  const options = { seeds: { type: 'string' }, first: { type: 'string' }, log: { type: 'boolean' } } as const;
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  const names = DRILL_NAMES.filter((name) => positionals.length === 0 || positionals.includes(name));
  const [first, count] = [Number(values.first ?? 1), Number(values.seeds ?? 1)];
  if (names.length < positionals.length || !Number.isInteger(first) || !(count > 0)) throw new Error(USAGE);
  if (count === 1) return runSeed(names, first, values.log === true);
  // The drills of one seed retain gigabytes, so each seed gets its own process.
  for (let seed = first; seed < first + count; seed++) {
    const argv = [...process.execArgv, ...process.argv.slice(1), '--seeds=1', `--first=${seed}`];
    if (spawnSync(process.execPath, argv, { stdio: 'inherit' }).status !== 0) process.exitCode = 1;
  }
}

async function runSeed(names: typeof DRILL_NAMES, seed: number, isLogged: boolean): Promise<void> {
  for (const name of names)
    try {
      await runDrill(name, { seed, print: isLogged ? say : undefined });
      say(`${name} passed with seed ${seed}`);
    } catch (error) {
      say(`${name} FAILED: ${messageOf(error)}\n  replay: npm run sim -- drills ${name} --first ${seed} --log`);
      process.exitCode = 1;
    }
}

void main();
