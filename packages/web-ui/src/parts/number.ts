const grouped = new Intl.NumberFormat('en');

/** `4,182,907` */
export const count = (value: number): string => grouped.format(value);

/** `1 service`, `3 services` */
export const counted = (value: number, one: string, many = `${one}s`): string =>
  `${count(value)} ${value === 1 ? one : many}`;

const SIZES = ['bytes', 'KB', 'MB', 'GB', 'TB'];

/** `38 MB` */
export function size(bytes: number): string {
  const power = bytes < 1 ? 0 : Math.min(SIZES.length - 1, Math.floor(Math.log(bytes) / Math.log(1024)));
  const value = bytes / 1024 ** power;
  return `${power === 0 || value >= 10 ? Math.round(value) : value.toFixed(1)} ${SIZES[power]}`;
}

/** Small numbers with one digit after the point: `3.1`, `412`. */
export const short = (value: number): string => count(value < 10 ? Math.round(value * 10) / 10 : Math.round(value));

/** Longer lists are cut. */
const NAMES_MAX = 5;

/** `a, b, c, d, e and 3 more` */
export const namesText = (names: readonly string[]): string =>
  names.length <= NAMES_MAX
    ? names.join(', ')
    : `${names.slice(0, NAMES_MAX).join(', ')} and ${count(names.length - NAMES_MAX)} more`;
