import { encodeCommand } from '@tribune/state-store';
import { SimClock } from '@tribune/testkit';
import { ReplicatedState } from './replicated-state';

const set = (key: string, value: string): Uint8Array =>
  encodeCommand({ type: 'kv', operation: { verb: 'set', key, value: Buffer.from(value), flags: 0n } });

describe('the replicated state', () => {
  const clock = new SimClock();
  const value = (state: ReplicatedState, key: string): string | undefined => {
    const entry = state.machine.view.tables.kv.get(key);
    return entry && Buffer.from(entry.value).toString();
  };

  /** A snapshot pauses between its chunks: here the clock advances only when that is needed. */
  const inTime = async (work: Promise<void>): Promise<void> => {
    let done = false;
    void work.finally(() => (done = true));
    while (!done) {
      await clock.advance(20);
      await new Promise(setImmediate);
    }
    await work;
  };

  it('returns outcomes to the proposer, and advances the view over entries without a command', () => {
    const state = new ReplicatedState(clock);
    expect(state.apply(2, set('a', '1'))).toEqual({ kind: 'done', ok: true });
    state.appliedBatch(5);
    expect([state.machine.revision, state.feed.revision]).toEqual([5, 5]);
  });

  it('does not pause a snapshot again once the log has outrun it', async () => {
    const state = new ReplicatedState(clock);
    const large = 'x'.repeat(1 << 20);
    for (let index = 1; index <= 30; index++) state.apply(index, set(`k${index}`, large));
    const { chunks } = state.snapshot();
    for (let index = 31; index <= 56; index++) state.apply(index, set('later', large));
    // Nobody advances the clock: a pause would never end.
    let bytes = 0;
    for await (const chunk of chunks) bytes += chunk.length;
    expect(bytes).toBeGreaterThan(30 << 20);
  });

  it('takes a snapshot without later writes, and restores it on another server', async () => {
    const state = new ReplicatedState(clock);
    state.apply(1, set('a', '1'));
    state.appliedBatch(1);
    const { index, chunks } = state.snapshot();
    state.apply(2, set('a', '2'));
    state.apply(3, set('b', '2'));
    const other = new ReplicatedState(clock);
    other.apply(1, set('gone', 'x'));
    await inTime(other.restore(chunks, index));
    expect([value(other, 'a'), value(other, 'b'), value(other, 'gone')]).toEqual(['1', undefined, undefined]);
    expect([other.machine.revision, other.feed.revision]).toEqual([1, 1]);
    expect(other.machine.hash()).not.toBe(state.machine.hash());
  });

  it('continues after a restore like a server that has applied everything', async () => {
    const [state, other] = [new ReplicatedState(clock), new ReplicatedState(clock)];
    state.apply(1, set('a', '1'));
    const { index, chunks } = state.snapshot();
    await inTime(other.restore(chunks, index));
    for (const each of [state, other]) each.apply(2, set('b', '2'));
    expect(other.machine.hash()).toBe(state.machine.hash());
  });
});
