import { gunzipSync } from 'node:zlib';
import { Profile } from 'pprof-format';
import { encodeProfile } from './encode-profile';

test('a profile has each function once, and the stacks of its samples', () => {
  const main = { functionName: 'main', url: 'a.js', lineNumber: 0 };
  const work = { functionName: '', url: 'a.js', lineNumber: 9 };
  const bytes = encodeProfile({
    types: [['cpu', 'nanoseconds']],
    samples: [
      { stack: [work, main], values: [5] },
      { stack: [main], values: [7] },
    ],
    durationNs: 12,
  });
  const { sample, location, function: functions, stringTable } = Profile.decode(gunzipSync(bytes));
  expect(sample.map(({ locationId, value }) => [locationId, value])).toEqual([
    [[1, 2], [5]],
    [[2], [7]],
  ]);
  expect(location).toHaveLength(2);
  expect(functions.map(({ name, startLine }) => [stringTable.strings[Number(name)], startLine])).toEqual([
    ['(anonymous)', 10],
    ['main', 1],
  ]);
});
