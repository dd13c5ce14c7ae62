import { rounded } from '../production/tables';
import { COLORS, image, text } from '../svg';

/** One figure of all programs. */
export interface Row {
  readonly label: string;
  readonly unit: string;
  readonly better: 'lower' | 'higher';
  readonly values: readonly number[];
}

const [WIDTH, MARGIN, TOP] = [760, 16, 44];
const [BAR_LEFT, BAR_WIDTH_MAX, BAR_HEIGHT, LINE_HEIGHT, ROW_GAP] = [124, 500, 14, 18, 12];

export const withUnit = (value: number, unit: string): string => `${rounded(value)} ${unit}`;

/** The bars of a row begin at zero, and the longest has the full width. */
function bars({ label, unit, better, values }: Row, names: readonly string[], top: number): string[] {
  const longest = Math.max(...values.filter(Number.isFinite));
  const bar = (value: number, at: number): string[] => {
    const [y, width] = [top + LINE_HEIGHT * (at + 1), Math.ceil((BAR_WIDTH_MAX * value) / longest) || 0];
    return [
      text(BAR_LEFT - 8, y, names[at]!, 'text-anchor="end"'),
      `<rect x="${BAR_LEFT}" y="${y - BAR_HEIGHT + 3}" width="${width}" height="${BAR_HEIGHT}" fill="${COLORS[at]}"/>`,
      text(BAR_LEFT + width + 6, y, withUnit(value, unit)),
    ];
  };
  return [
    text(MARGIN, top, label, 'font-weight="bold"'),
    text(WIDTH - MARGIN, top, `${better} is better`, 'text-anchor="end" fill="#555"'),
    ...values.flatMap(bar),
  ];
}

/** Returns an SVG image with a horizontal bar for each row and program. */
export function chart(title: string, names: readonly string[], rows: readonly Row[]): string {
  const rowHeight = LINE_HEIGHT * (names.length + 1) + ROW_GAP;
  return image(WIDTH, TOP + rows.length * rowHeight, [
    text(MARGIN, 26, title, 'font-size="15" font-weight="bold"'),
    ...rows.flatMap((row, at) => bars(row, names, TOP + ROW_GAP + at * rowHeight)),
  ]);
}
