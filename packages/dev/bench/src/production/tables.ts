/** Prints figures as the manual does. */
import { printCells, printHead } from '../agents/comparison';
import type { Program } from './programs';

/** What was measured of one program. */
export interface Results {
  /** The keys are the names of the rows. */
  readonly figures: ReadonlyMap<string, number>;
  /** Each tells of failed requests, or of something else that the reader of the figures must know. */
  readonly incidents: readonly string[];
}

const significant = (value: number, digits: number): string =>
  value.toLocaleString('en-US', { minimumSignificantDigits: digits, maximumSignificantDigits: digits });

/** Keeps two significant digits, or three from 100 on. A small count stays as it is. */
export const rounded = (value: number): string =>
  Number.isInteger(value) && value < 100 ? String(value) : significant(value, value < 100 ? 2 : 3);

export const ratioOf = ([ours, theirs]: readonly number[]): string =>
  ours && theirs ? significant(ours / theirs, 2) : '';

export function printComparison(subject: string, programs: readonly Program[], results: readonly Results[]): void {
  printHead([subject, ...programs.map(({ name }) => name), 'ratio']);
  for (const row of results[0]!.figures.keys()) {
    const values = results.map(({ figures }) => figures.get(row)!);
    printCells([row, ...values.map(rounded), ratioOf(values)]);
  }
  printIncidents(programs, results);
}

export function printIncidents(programs: readonly Program[], results: readonly Pick<Results, 'incidents'>[]): void {
  const lines = results.flatMap(({ incidents }, at) => incidents.map((one) => `- ${programs[at]!.name}, ${one}`));
  console.log(`\n${lines.length > 0 ? lines.join('\n') : 'No request failed unless the table says so.'}`);
}

/** Returns an incident if any request has failed. */
export const failuresOf = (subject: string, failed: number, kind = 'requests'): string[] =>
  failed > 0 ? [`${subject}: ${failed.toLocaleString('en-US')} ${kind} failed`] : [];
