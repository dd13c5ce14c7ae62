import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { TRIBUNE } from '@tribune/testkit';
import { searchProxies, STEP_NAMES } from '../../src/proxy-search/search';

interface Given {
  readonly seed: number;
  readonly minutes: number;
  readonly workers: number;
  readonly steps?: readonly string[];
  readonly bin?: string;
  readonly envoy: string;
}

const {
  seed,
  minutes,
  workers,
  steps = STEP_NAMES,
  bin = TRIBUNE,
  envoy,
} = JSON.parse(process.env.TRIBUNE_PROXY_SEARCH!) as Given;
const durationMs = minutes * 60_000;
const print = (line: string): void => void process.stdout.write(`${new Date().toISOString().slice(11, 19)} ${line}\n`);

test(
  `a running proxy has what a new one would get, with seed ${seed}`,
  async () => {
    expect(STEP_NAMES).toEqual(expect.arrayContaining(steps));
    const directory = mkdtempSync(join(tmpdir(), 'tribune-proxies-'));
    const program = /\.[cm]?js$/.test(bin) ? [process.execPath, bin] : [bin];
    print(`seed ${seed}, logs in ${directory}`);
    expect(await searchProxies({ seed, steps, workers, durationMs, program, envoy, directory, print })).toEqual([]);
    rmSync(directory, { recursive: true, maxRetries: 5 });
  },
  durationMs + 3_600_000,
);
