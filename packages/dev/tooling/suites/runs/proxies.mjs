// This suite disturbs a mesh of real Envoys at random. packages/dev/acceptance/README.md describes the options.
import { randomInt } from 'node:crypto';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { envoyBinary } from '../../bin/envoy.mjs';
import { runAcceptance } from '../acceptance.mjs';

/** @type {import('../acceptance.mjs').Run} */
export function runProxies(args) {
  const { values } = parseArgs({
    args,
    options: {
      seed: { type: 'string', default: String(randomInt(1_000_000)) },
      minutes: { type: 'string', default: '10' },
      workers: { type: 'string', default: '1' },
      steps: { type: 'string' },
      bin: { type: 'string' },
    },
  });
  const [seed, minutes, workers] = [values.seed, values.minutes, values.workers].map(Number);
  if (!Number.isInteger(seed) || !(minutes >= 0) || !(workers >= 1)) {
    console.error('--seed, --minutes and --workers take numbers.');
    return 2;
  }
  const search = {
    seed,
    minutes,
    workers,
    steps: values.steps?.split(','),
    bin: values.bin && resolve(values.bin),
    envoy: envoyBinary(),
  };
  return runAcceptance('proxies', { TRIBUNE_PROXY_SEARCH: JSON.stringify(search) });
}
