import { v8TuningOf, v8WarningsOf } from './v8-flags';

test.each([
  [undefined, '26.0.0', true],
  ['', '26.1.0', true],
  ['on', '26.15.0', true],
  ['off', '26.15.0', false],
  [undefined, '27.0.0', false],
  [undefined, '28.15.0', false],
])('the setting %j on Node %s tunes V8: %s', (setting, version, isOn) => {
  expect(v8TuningOf(setting, version)).toEqual({ isOn });
});

test('a setting without effect says so', () => {
  expect(v8TuningOf('on', '28.1.0')).toEqual({ isOn: false, warning: expect.stringContaining('this is Node 28.1.0') });
  expect(v8TuningOf('no', '26.0.0')).toEqual({ isOn: true, warning: expect.stringContaining('got "no"') });
});

test('an untested version of Node gets one warning', () => {
  expect(v8WarningsOf(undefined, '28.1.0')).toEqual([expect.stringContaining('this is Node 28.1.0, so an idle agent')]);
  expect(v8WarningsOf('on', '28.1.0')).toHaveLength(1);
  expect([...v8WarningsOf(undefined, '26.1.0'), ...v8WarningsOf('off', '26.1.0')]).toEqual([]);
});
