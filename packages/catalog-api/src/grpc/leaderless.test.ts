import { seededRandom } from '@tribune/platform';
import { ownChange } from '@tribune/protocol';
import { Fence, LeaderHold, Writes } from '@tribune/replica';
import { LocalState, SimClock } from '@tribune/testkit';
import { httpErrorOf } from '../http/http-error';
import { withApiErrors } from './api-errors';

const HOLD_MS = 7_000;
const BY = { token: '', origin: ownChange('n1') };

function scene() {
  const clock = new SimClock();
  const state = new LocalState(clock);
  const hold = new LeaderHold(clock, seededRandom(1), { leaderHoldMs: HOLD_MS });
  return {
    clock,
    state,
    hold,
    fence: new Fence(state, state.view, hold),
    writes: new Writes(state, hold),
  };
}

const set = { type: 'kv', operation: { verb: 'set', key: 'k', value: Buffer.from('v'), flags: 0n } } as const;

/** Advances in small steps, letting promises settle in between. */
async function pass(clock: SimClock, ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += 50) {
    clock.advance(50);
    for (let i = 0; i < 5; i++) await Promise.resolve();
  }
}

test('with a leader at hand a fence needs no promise', () => {
  const { fence } = scene();
  expect(fence.pass()).toBeUndefined();
  expect(fence.tryPass()).toBe(true);
});

test('a read outlives an election', async () => {
  const { clock, state, fence } = scene();
  state.setLeading(false);
  expect(fence.tryPass()).toBe(false);
  const passed = fence.pass()!;
  await pass(clock, 1_000);
  state.setLeading(true);
  await pass(clock, 200);
  await expect(passed).resolves.toBeUndefined();
});

test('a write outlives an election', async () => {
  const { clock, state, writes } = scene();
  state.setLeading(false);
  const written = writes.ask(set, BY);
  await pass(clock, 1_000);
  state.setLeading(true);
  await pass(clock, 200);
  await expect(written).resolves.toBe(true);
});

test.each(['read', 'write'])('a %s that finds no leader in time says so', async (kind) => {
  const { clock, state, fence, writes } = scene();
  state.setLeading(false);
  const done = kind === 'read' ? fence.pass()! : writes.ask(set, BY);
  const settled = expect(done).rejects.toMatchObject({ code: 'NO_LEADER' });
  await pass(clock, HOLD_MS + 500);
  await settled;
});

test.each([
  ['the queue is full', { kind: 'refused', reason: 'log queue is full', retryable: true }, 503, 'RESOURCE_EXHAUSTED'],
  ['the command is refused', { kind: 'refused', reason: 'too large', retryable: false }, 500, 'FAILED_PRECONDITION'],
  ['the outcome is unknown', { kind: 'unknown', reason: 'leadership lost while committing log' }, 500, 'UNKNOWN'],
  ['there is no leader', { kind: 'noLeader' }, 500, 'UNAVAILABLE'],
] as const)('when %s, HTTP and gRPC clients get the status for it', async (_case, result, status, code) => {
  const { state, clock } = scene();
  const refusing = Object.assign(Object.create(state) as LocalState, { propose: async () => result });
  const writes = new Writes(refusing, new LeaderHold(clock, seededRandom(1), { leaderHoldMs: 0 }));
  const error: unknown = await writes.ask(set, BY).catch((thrown: unknown) => thrown);
  const outcome = result.kind === 'unknown' ? 'the write may or may not have been executed: ' : '';
  const message = result.kind === 'noLeader' ? 'No cluster leader' : outcome + result.reason;
  const retryAfterS = status === 503 ? 1 : undefined;
  expect(httpErrorOf(error)).toMatchObject({ message, detail: { status, retryAfterS } });
  await expect(withApiErrors(() => writes.commit(set, BY))).rejects.toMatchObject({ code });
});

test('when the state machine refuses a command, nothing is retried and its reason is kept', async () => {
  const { writes } = scene();
  const operation = { ...set.operation, verb: 'lock', session: 'none' } as const;
  const error: unknown = await writes.commit({ type: 'kv', operation }, BY).catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({ code: 'REFUSED', message: expect.stringContaining('session') });
  expect(httpErrorOf(error)).toMatchObject({ detail: { status: 500 } });
});
