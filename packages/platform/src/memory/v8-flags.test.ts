import { v8TuningOf, v8WarningsOf } from './v8-flags';

test.each([
  [undefined, '20.20.0', true],
  ['', '22.1.0', true],
  ['on', '24.24.0', true],
  ['off', '24.24.0', false],
  [undefined, '23.0.0', false],
  [undefined, '26.15.0', false],
])('the setting %j on Node %s tunes V8: %s', (setting, version, isOn) => {
  expect(v8TuningOf(setting, version)).toEqual({ isOn });
});

test('a setting without effect says so', () => {
  expect(v8TuningOf('on', '26.1.0')).toEqual({ isOn: false, warning: expect.stringContaining('this is Node 26.1.0') });
  expect(v8TuningOf('no', '24.0.0')).toEqual({ isOn: true, warning: expect.stringContaining('got "no"') });
});

test('an untested version of Node gets one warning', () => {
  expect(v8WarningsOf(undefined, '26.1.0')).toEqual([expect.stringContaining('this is Node 26.1.0, so an idle agent')]);
  expect(v8WarningsOf('on', '26.1.0')).toHaveLength(1);
  expect([...v8WarningsOf(undefined, '24.1.0'), ...v8WarningsOf('off', '24.1.0')]).toEqual([]);
});
