import { Waiting } from '@tribune/pipeline';
import { assert, seededRandom } from '@tribune/platform';
import { testPipeline } from '../../../test/http-call';
import { catalogApiDefaults } from '../../wiring/options';
import { PUBLIC } from '../../core/calls/read-access';
import type { ReadSpec } from './reads';

const spec: ReadSpec = {
  topics: [{ kind: 'kvPrefix', prefix: 'a' }],
  access: PUBLIC,
  family: 'kv',
  evaluate: () => ({ index: 5, watch: [], content: { kind: 'json', value: 'x' } }),
};

/** How long a read waits whose chance of a longer wait is `share` of the longest. Milliseconds. */
async function waitedMs(query: string, share: number, stepMs = 1): Promise<number> {
  const { clock, read } = testPipeline({ random: { ...seededRandom(1), next: () => share } });
  let isAnswered = false;
  const reply = await read(query, spec);
  assert(reply instanceof Waiting, 'it waits');
  reply.subscribe(() => (isAnswered = true));
  const began = clock.monotonicMs();
  while (!isAnswered) await clock.elapse(stepMs);
  return clock.monotonicMs() - began;
}

// Consul's `wait`: up to a sixteenth longer, so that not all who began together come back together.
test.each([
  [0, 800],
  [0.5, 825],
  [0.999, 847],
])('a blocking read waits its time and at most a sixteenth more (%d of it: %d ms)', async (share, ms) => {
  expect(await waitedMs('index=5&wait=800ms', share)).toBe(ms);
});

test('a wait is cut at the longest that this agent takes', async () => {
  expect(await waitedMs('index=5&wait=9h', 0, 1_000)).toBe(catalogApiDefaults.maxQueryTimeMs);
});
