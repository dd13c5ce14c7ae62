import { casesOf, intended } from './checker';
import { OTHERS, SAMPLE, testProfiles } from './profiles';

testProfiles(SAMPLE);
describe('with the components apart', () => testProfiles(['dns'], 'apart'));

test('every intended difference names a case', () => {
  const names = new Set([...SAMPLE, ...OTHERS].flatMap(casesOf));
  expect(Object.keys(intended).filter((name) => !names.has(name))).toEqual([]);
});
