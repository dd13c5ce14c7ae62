import { packTime } from '../forms/go-time';
import { textOrTime } from './consul-time';

test('bytes that begin like a time are text if their seconds are negative', () => {
  expect(textOrTime(packTime('2030-01-02T03:04:05Z'))).toBe('2030-01-02T03:04:05Z');
  const bytes = Buffer.from('01d2000000000078afafafafafafaf', 'hex');
  expect(textOrTime(bytes)).toBe(bytes.toString());
});
