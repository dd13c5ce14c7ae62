import { isEnvironmentError } from './environment-error';

const coded = (code, message = '', cause?) => Object.assign(new Error(message, { cause }), { code });
const ofLevel = (code, message) => coded('LEVEL_DATABASE_NOT_OPEN', 'Database failed to open', coded(code, message));

test.each([
  [new TypeError('crc32 is not a function'), true],
  [coded('EMFILE'), true],
  [coded('ERR_DLOPEN_FAILED'), true],
  [ofLevel('LEVEL_IO_ERROR', 'IO error: /data/log/LOCK: Permission denied'), true],
  [ofLevel('LEVEL_IO_ERROR', 'IO error: /data/log/000005.ldb: No space left on device'), true],
  [ofLevel('LEVEL_IO_ERROR', 'IO error: /data/log/MANIFEST-000002: No such file or directory'), false],
  [ofLevel('LEVEL_CORRUPTION', 'Corruption: 1 missing files'), false],
  [coded('EIO'), false],
  [new RangeError('out of bounds'), false],
  [undefined, false],
])('%s comes from the environment: %s', (error, expected) => {
  expect(isEnvironmentError(error)).toBe(expected);
});
