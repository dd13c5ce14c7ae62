import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { skipUnless } from '../../../../dev/testkit/src/skipping';
import { v8Tuning } from './v8-flags';

const MODULE = JSON.stringify(join(__dirname, '../../dist/memory/collect-garbage.js'));

const PROGRAM = `
  let flags = 0;
  const v8 = require('node:v8');
  const set = v8.setFlagsFromString;
  v8.setFlagsFromString = (flag) => (flags++, set(flag));
  const { collectGarbage } = require(${MODULE});
  globalThis.garbage = Array.from({ length: 1e6 }, (_, index) => ({ index }));
  // Objects that survive two minor collections become old.
  for (let round = 0; round < 3; round++) collectGarbage({ type: 'minor' });
  globalThis.garbage = undefined;
  const before = process.memoryUsage().heapUsed;
  collectGarbage();
  console.log(JSON.stringify({ flags, freed: before - process.memoryUsage().heapUsed }));`;

function collected(tuning) {
  const env = { ...process.env, TRIBUNE_V8_TUNING: tuning };
  return JSON.parse(execFileSync(process.execPath, ['-e', PROGRAM], { env, encoding: 'utf8' }));
}

test('old objects are collected', () => {
  expect(collected('on').freed).toBeGreaterThan(16 << 20);
});

test('with tuning off, garbage is still collected at once, and no flag of V8 changes', () => {
  const { flags, freed } = collected('off');
  expect(flags).toBe(0);
  expect(freed).toBeGreaterThan(16 << 20);
});

const FRAGMENTED = `
  const { collectGarbage, collectUnusedCode } = require(${MODULE});
  globalThis.objects = Array.from({ length: 1e6 }, (_, index) => ({ index }));
  collectGarbage();
  // Every page of the heap keeps some objects.
  globalThis.objects = objects.filter(({ index }) => index % 100 === 0);
  const before = process.memoryUsage().heapTotal;
  // Until this script returns, its stack can refer to the first array.
  setTimeout(() => {
    collectUnusedCode({ compacts: true });
    console.log(before - process.memoryUsage().heapTotal);
  });`;

skipUnless(v8Tuning.isOn, 'a tuned Node').test(
  'one compacting collection returns the pages of a fragmented heap',
  () => {
    const returned = Number(execFileSync(process.execPath, ['-e', FRAGMENTED], { encoding: 'utf8' }));
    expect(returned).toBeGreaterThan(32 << 20);
  },
);
