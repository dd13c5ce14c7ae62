import {
  anything,
  bytes,
  duration,
  exactText,
  list,
  map,
  sealed,
  structure,
  text,
  time,
} from '@tribune/consul-data/forms';
import { MsgpackWriter, unpackFirst } from '@tribune/formats/msgpack';
import { registerRequest } from './catalog';

const packed = (form, value) => {
  const out = new MsgpackWriter();
  form.write(value, out);
  return out.finish();
};
const back = (form, value) => form.read(unpackFirst(packed(form, value), 1)[0]);

test.each([
  ['2026-12-24T13:18:05.25Z', '2026-12-24T13:18:05.25Z'],
  ['2026-12-24T14:18:05+01:00', '2026-12-24T13:18:05Z'],
  [undefined, '0001-01-01T00:00:00Z'],
  ['1960-01-01T00:00:00Z', '1960-01-01T00:00:00Z'],
])('the time %s', (given, read) => {
  expect(back(time, given)).toBe(read);
});

test('no time has the bytes that Go gives it', () => {
  expect(packed(time, '').toString('hex')).toBe('af01000000000000000000000000ffff');
});

test('durations are nanoseconds on their way', () => {
  expect(packed(duration, '10s').toString('hex')).toBe('cf00000002540be400');
  expect(back(duration, '1m30s')).toBe('1m30s');
});

test('nothing and emptiness differ', () => {
  const form = structure({ none: list(text), empty: list(text), no: map(text), nobody: map(text), value: bytes });
  const value = { none: null, empty: [], no: null, nobody: {}, value: null };
  expect(back(form, value)).toEqual(value);
});

test('members that are absent are empty, and unknown ones are skipped', () => {
  expect(registerRequest.read(new Map([['Future', 1]]))).toMatchObject({ Node: '', Service: null, Checks: null });
});

test('numbers in settings are floats, as after JSON', () => {
  expect(packed(anything, { a: [1, true, null] }).toString('hex')).toBe('81a16193cb3ff0000000000000c3c0');
});

test('structures with a codec of their own are bytes with values', () => {
  expect(packed(sealed(text, text), ['a', '']).toString('hex')).toBe('a3a161a0');
  expect(back(sealed(text, text), ['a', 'b'])).toEqual(['a', 'b']);
});

test('a name that would change is refused', () => {
  expect(() => exactText.read(Buffer.from('ff', 'hex'))).toThrow('not UTF-8');
  expect(exactText.read(Buffer.from('é'))).toBe('é');
});
