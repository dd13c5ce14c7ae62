import { Admission } from './admission';

test.each([
  [10, 1_000, [0, 10, 10]],
  [1_000, 1_000, [0, 0, 1_000]],
  [6_000, 1_000, [0, 0, 0]],
  [10, 61_000, [0, 0, 0]],
])('of %d topics that are read every %d ms, the rounds admit %j', (length, pauseMs, expected) => {
  const admission = new Admission();
  const round = (at) =>
    Array.from({ length }, (_, key) => admission.admits(String(key), at * pauseMs)).filter(Boolean).length;
  expect([0, 1, 2].map(round)).toEqual(expected);
});
