import { LEVEL } from '@tribune/model';
import { Metrics, systemClock } from '@tribune/platform';
import { encodeCommand, type Command } from '@tribune/state-store';
import { setKey } from '../testing/test-server';
import type { LeaderRouter } from './leader-router';
import { serverMetrics } from './metrics';
import { ReadFence } from './read-fence';
import { ReplicatedState } from './replicated-state';

const BACKUP_INDEX = 1_000;

function follower(behindMs: (fire: () => void) => void) {
  const state = new ReplicatedState(systemClock);
  const readIndex = async () => ({ kind: 'confirmed', index: 3 }) as const;
  const router = { route: async () => ({ kind: 'confirmed', revision: 77 }) } as unknown as LeaderRouter;
  const setTimer = (_ms: number, fire: () => void) => (behindMs(fire), { cancel: () => undefined });
  const clock = { ...systemClock, monotonicMs: () => 0, setTimer };
  const node = { readIndex, readIndexOfLeader: readIndex };
  return { state, fence: new ReadFence(node, state.machine, router, clock, serverMetrics(new Metrics())) };
}

it('a fence includes the writes after a restore that this server has not applied yet', async () => {
  const { state, fence } = follower(() => undefined);
  const result = fence.get();
  const log: readonly Command[] = [
    { type: 'cluster-level', level: LEVEL },
    { type: 'restore-begin', id: 'r', index: BACKUP_INDEX },
    setKey('a', '1'),
  ];
  for (const [at, command] of log.entries()) {
    await new Promise(setImmediate);
    state.apply(at + 1, encodeCommand(command));
  }
  expect(await result).toEqual({ kind: 'confirmed', revision: BACKUP_INDEX + 1, isWithoutTenants: true });
});

it('a server that stays behind asks the leader for the revision', async () => {
  expect(await follower(setImmediate).fence.get()).toEqual({ kind: 'confirmed', revision: 77 });
});
