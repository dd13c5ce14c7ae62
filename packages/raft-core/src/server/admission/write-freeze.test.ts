import { LEVEL_SETTING, WRITE_FREEZE } from '@tribune/model';
import { encodeCommand, StateMachine } from '@tribune/state-store';
import { setKey } from '../../testing/test-server';
import { Write } from './write';
import { freezeRefusal } from './write-freeze';

const setting = (name, value) => ({ type: 'setting', name, value: String(value) });
const [freeze, undo] = [true, false].map((value) => encodeCommand(setting(WRITE_FREEZE, value)));
const key = encodeCommand(setKey('a', 'b'));

test.each([
  ['a key', 9, undefined, key, 'client', undefined],
  ['a key during a freeze', 9, true, key, 'client', 'frozen'],
  ['a forwarded key during a freeze', 9, true, key, 'server', 'frozen'],
  ['a key after a freeze', 9, false, key, 'client', undefined],
  ["the leader's own write during a freeze", 9, true, key, 'leader', undefined],
  ['the end of a freeze', 9, true, undo, 'client', undefined],
  ['a freeze that older servers would ignore', 8, undefined, freeze, 'client', 'level 9'],
])('%s', (_what, level, isFrozen, bytes, source, reason) => {
  const machine = new StateMachine();
  const settings = [
    setting(LEVEL_SETTING, level),
    ...(isFrozen === undefined ? [] : [setting(WRITE_FREEZE, isFrozen)]),
  ];
  for (const command of settings) machine.apply(machine.revision + 1, encodeCommand(command));
  const refusal = freezeRefusal(new Write(bytes, {}, source), machine.view.tables);
  expect(refusal?.reason).toEqual(reason && expect.stringContaining(reason));
});
