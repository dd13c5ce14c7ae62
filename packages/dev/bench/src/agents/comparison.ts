/** What the benchmarks of whole agents have in common. */
import { join } from 'node:path';

/** The build of this repository. */
export const TRIBUNE = `"${process.execPath}" "${join(__dirname, '../../../../cli/bin/tribune.cjs')}"`;
const BARE_SERVER = `"${process.execPath}" "${join(__dirname, '../floor/bare-server.js')}"`;

/** Splits a command line at spaces, except within double quotes. */
export const wordsOf = (program: string): string[] =>
  [...program.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word);

export const programOf = (option: string): string => (option === 'bare' ? BARE_SERVER : option);

export const figure = (value: number): string => (value >= 100 ? value.toFixed(0) : value.toFixed(1));

export const printCells = (cells: readonly string[]): void => console.log(`| ${cells.join(' | ')} |`);

export function printHead(cells: readonly string[] = ['workload', 'Tribune', 'Consul', 'ratio']): void {
  printCells(cells);
  printCells(cells.map(() => '---'));
}

export function printRow(name: string, [ours = NaN, theirs = NaN]: readonly number[], lowerIsBetter = false): void {
  const note = lowerIsBetter ? ' (lower is better)' : '';
  printCells([name + note, figure(ours), figure(theirs), (ours / theirs).toFixed(2)]);
}
