import { chart, type Row } from './chart';

const draw = (...rows: Row[]): string => chart('a <title>', ['Tribune', 'Consul'], rows);
const widthsIn = (svg: string): number[] => Array.from(svg.matchAll(/ width="(\d+)"/g), ([, width]) => Number(width));

const latency: Row = { label: 'reads & writes', unit: 'ms', better: 'lower', values: [4.04, 8.08] };
const rate: Row = { label: 'queries', unit: 'per second', better: 'higher', values: [17_512, 0] };

test('each row has its own scale, which begins at zero', () => {
  expect(widthsIn(draw(latency, rate))).toEqual([250, 500, 500, 0]);
  expect(widthsIn(draw({ ...latency, values: [NaN, 3] }, { ...rate, values: [0, 0] }))).toEqual([0, 500, 0, 0]);
});

test('the values, their units and the better direction stand in the image', () => {
  const svg = draw(latency, rate);
  for (const words of ['4.0 ms', '17,500 per second', 'lower is better', 'higher is better', 'Consul'])
    expect(svg).toContain(`>${words}</text>`);
});

test('text is escaped', () => {
  expect(draw(latency)).toContain('>a &#60;title&#62;<');
  expect(draw(latency)).toContain('>reads &#38; writes<');
});
