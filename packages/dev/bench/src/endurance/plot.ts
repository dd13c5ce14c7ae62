import { median } from '../measure';
import { COLORS, image, text } from '../svg';
import type { Point } from './levels';

export type Lines = ReadonlyMap<string, readonly Point[]>;
export type Mark = readonly [minutes: number, name: string];

const [LEFT, WIDTH, RIGHT, TOP, HEIGHT, GAP] = [50, 720, 80, 90, 130, 50];
const POINTS_MAX = 360;
const TICKS = [0, 0.25, 0.5, 0.75, 1];

/** Replaces neighbouring points with their median, so that the plot of a month stays small. */
function thinned(points: readonly Point[]): Point[] {
  const size = Math.ceil(points.length / POINTS_MAX);
  return points.flatMap(([minutes], at): Point[] =>
    at % size === 0 ? [[minutes, median(points.slice(at, at + size).map(([, value]) => value))]] : [],
  );
}

/** Latency has a logarithmic scale from 1 ms to 10 s. All other scales begin at zero. */
function scaleOf(title: string, lines: Lines): { shareOf(value: number): number; valueAt(share: number): number } {
  if (title.startsWith('latency'))
    return { shareOf: (value) => Math.log10(value) / 4, valueAt: (share) => 10 ** (4 * share) };
  const top = 20 * Math.ceil([...lines.values()].flat().reduce((max, [, value]) => Math.max(max, value), 1) / 20);
  return { shareOf: (value) => value / top, valueAt: (share) => share * top };
}

function panel(title: string, lines: Lines, minutes: number): string[] {
  const { shareOf, valueAt } = scaleOf(title, lines);
  const yOf = (share: number): number => Math.round(HEIGHT * (1 - Math.min(1, Math.max(0, share))));
  const place = ([at, value]: Point): string => `${Math.round((WIDTH * at) / minutes)},${yOf(shareOf(value))}`;
  return [
    text(0, -8, title, 'font-weight="bold"'),
    ...TICKS.flatMap((share) => [
      `<path d="M0,${yOf(share)}h${WIDTH}" stroke="#ddd"/>`,
      text(-6, yOf(share) + 4, valueAt(share), 'text-anchor="end"'),
      text(share * WIDTH, HEIGHT + 16, `${Number(((share * minutes) / 60).toFixed(2))} h`, 'text-anchor="middle"'),
    ]),
    ...[...lines.keys()]
      .sort()
      .flatMap((name, at) => [
        `<polyline fill="none" stroke="${COLORS[at]}" points="${thinned(lines.get(name)!).map(place).join(' ')}"/>`,
        text(WIDTH + 12, 12 + 16 * at, name, `fill="${COLORS[at]}"`),
      ]),
  ];
}

/** Returns an SVG image with a panel for each quantity, and a vertical line for each operation. */
export function plot(panels: ReadonlyMap<string, Lines>, marks: readonly Mark[], minutes: number): string {
  const height = TOP + panels.size * (HEIGHT + GAP);
  const mark = ([at, name]: Mark): string =>
    `<g transform="translate(${Math.round(LEFT + (WIDTH * at) / minutes)},${TOP - 24})"><path d="M0,4V${height - TOP - GAP + 24}" stroke="#ccc" stroke-dasharray="2"/>${text(0, 0, name, 'transform="rotate(-45)"')}</g>`;
  return image(LEFT + WIDTH + RIGHT, height, [
    ...marks.map(mark),
    ...[...panels].flatMap(([title, lines], at) => [
      `<g transform="translate(${LEFT},${TOP + at * (HEIGHT + GAP)})">`,
      ...panel(title, lines, minutes),
      '</g>',
    ]),
  ]);
}
