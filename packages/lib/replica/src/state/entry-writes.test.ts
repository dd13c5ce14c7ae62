import { setImmediate } from 'node:timers/promises';
import { StateMachine, encodeCommand } from '@tribune/state-store';
import { EntryWrites } from './entry-writes';

/** Starts 100 writes at once. `send` stands for the way to the leader. */
function writeConcurrently(send) {
  const machine = new StateMachine();
  const ask = async (command) => {
    await send();
    machine.apply(machine.revision + 1, encodeCommand(command));
    return machine.view.tables.entries.get('kind', command.name) !== undefined;
  };
  const fence = { read: async (_topics, _isStale, read) => ({ value: read(machine.view.tables) }) };
  const writes = new EntryWrites({ ask }, fence, { resolve: () => ({}) });
  const all = Array.from({ length: 100 }, (_, at) => writes.write('kind', () => ({ name: `${at}`, value: '{}' }), {}));
  return { machine, settled: Promise.allSettled(all) };
}

test('concurrent writes of one kind need at most two log entries each', async () => {
  const { machine, settled } = writeConcurrently(setImmediate);
  expect((await settled).filter(({ status }) => status === 'rejected')).toEqual([]);
  expect(machine.view.tables.entries.ofKind('kind')).toHaveLength(100);
  expect(machine.revision).toBeLessThanOrEqual(201);
});

test('writes that wait for their turn fail together when the leader is lost', async () => {
  let [sent, inFlight, mostInFlight] = [0, 0, 0];
  const { settled } = writeConcurrently(async () => {
    if (++sent <= 100) return setImmediate();
    mostInFlight = Math.max(mostInFlight, ++inFlight);
    await setImmediate();
    await setImmediate();
    inFlight -= 1;
    throw new Error('No cluster leader');
  });
  const failed = (await settled).filter(({ status }) => status === 'rejected').length;
  expect(failed).toBeGreaterThan(90);
  expect(mostInFlight).toBe(failed - 1);
});
