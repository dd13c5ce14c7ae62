import * as fc from 'fast-check';
import { encodeCommand } from '../encoding/command-codec';
import { StateMachine } from '../state-machine';
import { commands } from '../testing/arbitrary-commands';
import { aService } from '../testing/builders';
import { tagsByService } from './service-tags';
import { ServiceTable } from './services';

test('after each command, the cached tags are those of all instances, in the same order', async () => {
  const agrees = fc.property(commands, (all) => {
    const machine = new StateMachine();
    for (const command of all) {
      machine.apply(machine.revision + 1, encodeCommand(command));
      const { services } = machine.view.tables;
      expect([...services.tags()]).toEqual([...tagsByService(services.byName())]);
    }
  });
  await fc.assert(agrees, { seed: 41, numRuns: 100 });
});

test('a change reads only the instances of its service again, and leaves a copy as it was', () => {
  const table = new ServiceTable();
  for (const id of ['api', 'db', 'web']) table.put(aService({ id, tags: ['old'] }));
  const [before, copy] = [table.tags(), table.clone()];
  const named = jest.spyOn(table, 'named');
  table.put(aService({ id: 'db', tags: ['new'] }));
  expect(Object.fromEntries(table.tags())).toEqual({ api: ['old'], db: ['new'], web: ['old'] });
  expect(named.mock.calls).toEqual([['db']]);
  expect(copy.tags()).toEqual(before);
});

test('a name with a null character is listed and forgotten like any other', () => {
  const table = new ServiceTable();
  for (const id of ['web', 'web\0x', 'web\0a']) {
    table.put(aService({ id }));
    expect([...table.tags()]).toEqual([...tagsByService(table.byName())]);
  }
  table.remove(aService({ id: 'web\0x' }));
  expect([...table.tags().keys()]).toEqual(['web\0a', 'web']);
});
