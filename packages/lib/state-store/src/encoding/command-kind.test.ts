import * as fc from 'fast-check';
import { command } from '../testing/arbitrary-commands';
import { encodeCommand } from './command-codec';
import { commandKind } from './command-kind';

test('the kind that is read from the bytes is the kind of the command', async () => {
  await fc.assert(
    fc.property(command, (each) => {
      const isEntry = each.type === 'entry-set' || each.type === 'entry-delete';
      const expected = { kind: isEntry ? each.kind : each.type, deletes: each.type === 'entry-delete' };
      expect(commandKind(encodeCommand(each))).toEqual(expected);
    }),
    { numRuns: 300, seed: 7 },
  );
});

test('the order of the fields does not matter', () => {
  const entry = { value: '{}', name: 'x', kind: 'acl-token', type: 'entry-set' } as const;
  expect(commandKind(encodeCommand(entry))).toEqual({ kind: 'acl-token', deletes: false });
});
