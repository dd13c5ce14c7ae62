import { plot } from './plot';

const panels = (points) => new Map([['descriptors', new Map([['server-1', points]])]]);

test('a line rises from the bottom left to the top right', () => {
  const points = [0, 1, 2].map((hour) => [60 * hour, 50 * hour]);
  expect(plot(panels(points), [], 120)).toContain('points="0,130 360,65 720,0"');
});

test('the plot of a month stays small', () => {
  const points = Array.from({ length: 86_400 }, (_, at) => [at / 2, at % 100]);
  expect(plot(panels(points), [], 43_200).length).toBeLessThan(10_000);
});
