import { silentLogger } from '@tribune/platform';
import type { RaftServerInfo } from '@tribune/protocol';
import { SimClock } from '@tribune/testkit';
import { SingleTasks } from './single-tasks';

const server = (id: string, leader = false, lastContactMs = 0): RaftServerInfo => ({
  ...{ id, node: id, address: id, leader, voter: true, protocolVersion: '3' },
  health: { healthy: true, lastContactMs, lastIndex: 1, lastTerm: 1, stableSinceMs: 0 },
});

test('one server has the tasks: a follower that answers, or the leader if it is alone', async () => {
  const clock = new SimClock();
  const running = new Set<string>();
  let servers = [server('a', true), server('b'), server('c')];
  const state = { raftConfiguration: async () => ({ servers, index: 1 }) };
  const all = ['a', 'b', 'c'].map((own) => {
    const run = (signal: AbortSignal): Promise<void> =>
      new Promise((resolve) => {
        running.add(own);
        signal.addEventListener('abort', () => resolve(void running.delete(own)));
      });
    return new SingleTasks([{ run }], own, { state, clock, logger: silentLogger });
  });
  await Promise.all(all.map((one) => one.start()));
  const after = async (next: readonly RaftServerInfo[]): Promise<readonly string[]> => {
    servers = [...next];
    await clock.elapse(12_000);
    return [...running];
  };
  expect(await after(servers)).toEqual(['b']);
  expect(await after([server('a', true), server('b', false, 60_000), server('c')])).toEqual(['c']);
  expect(await after([server('a'), server('b', true), server('c')])).toEqual(['a']);
  expect(await after([server('a', true)])).toEqual(['a']);
  await Promise.all(all.map((one) => one.stop()));
  expect(running.size).toBe(0);
});

test('a task that rejects is reported, so that the launcher starts the duties again', async () => {
  const [clock, failed, reason] = [new SimClock(), jest.fn(), new Error('broken')];
  const state = { raftConfiguration: async () => ({ servers: [server('a', true)], index: 1 }) };
  const tasks = new SingleTasks([{ run: () => Promise.reject(reason) }], 'a', {
    state,
    clock,
    logger: silentLogger,
    failed,
  });
  await tasks.start();
  await clock.elapse(1_000);
  expect(failed.mock.calls).toEqual([[reason]]);
  await tasks.stop();
});
