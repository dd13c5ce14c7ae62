import { collectGarbage } from '@tribune/platform';
import { viewDeltas } from '../encoding/delta-codec';
import { aCheck, aNode, aService } from '../testing/builders';
import { harness } from '../testing/harness';
import { LeastMemory } from './least-memory';

const ROWS = 10_000;
/** V8 can hold on to a state for a while, and would then free it in the middle of a measurement. */
const kept: unknown[] = [];

async function usedBytes() {
  for (let round = 0; round < 3; round++) await new Promise(setImmediate).then(collectGarbage);
  return process.memoryUsage().heapUsed;
}

function backupOf(registration) {
  const state = harness();
  kept.push(state);
  for (let at = 0; at < ROWS; at++)
    state.apply({
      type: 'register',
      skipNodeUpdate: false,
      node: aNode({ node: 'n' }),
      checks: [],
      ...registration(at),
    });
  return Array.from(state.machine.snapshot().chunks(), (chunk) => Buffer.from(chunk));
}

async function restoredBytes(chunks) {
  const empty = harness();
  kept.push(chunks, empty);
  const before = await usedBytes();
  empty.apply({ type: 'restore-begin', id: 'r' });
  chunks.forEach((rows, sequence) => empty.apply({ type: 'restore-chunk', id: 'r', sequence, rows }));
  expect(empty.machine.restoring?.chunks).toBe(chunks.length);
  return (await usedBytes()) - before;
}

test.each([
  ['nodes', (at) => ({ node: aNode({ node: `n${at}` }) })],
  ['instances', (at) => ({ service: aService({ id: `s${at}` }) })],
  ['checks', (at) => ({ checks: [aCheck({ node: 'n', checkId: `c${at}` })] })],
])('the estimate for %s is more than half of their real size, and never above it', async (_, registration) => {
  const [chunks, needs] = [backupOf(registration), new LeastMemory()];
  const { tables } = harness().machine.view;
  for (const chunk of chunks) needs.add(viewDeltas(chunk), tables);
  // At any time, V8 can also free what earlier test files have left. That spoils one measurement, but not the median.
  const sizes = await Array.fromAsync({ length: 5 }, () => restoredBytes(chunks));
  const share = needs.heapBytes / sizes.sort((a, b) => a - b)[2];
  expect(share).toBeGreaterThan(0.5);
  expect(share).toBeLessThan(1);
});
