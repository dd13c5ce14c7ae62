import { seconds } from './message';

test.each([
  [0, '0s'],
  [5e9, '5s'],
  [1.5e9, '1.500s'],
  [33e6, '0.033s'],
  [1_000_001, '0.001000001s'],
  [-2e9, '-2s'],
])('%d ns is %s in protobuf', (ns, text) => {
  expect(seconds(ns)).toBe(text);
});
