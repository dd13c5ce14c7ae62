import { columns } from '../output/columns';
import { PARTS, type Part } from './cases';

export interface Finding {
  readonly part: Part;
  readonly title: string;
  readonly result: 'pass' | 'FAIL' | 'unsupported' | 'skipped';
  readonly detail?: string;
}

export const hasFailure = (findings: readonly Finding[]): boolean => findings.some(({ result }) => result === 'FAIL');

/** Returns a table of the parts, one of the cases that have failed or were skipped, and the verdict. */
export function reportOf(findings: readonly Finding[]): string {
  const parts = PARTS.map((part) => [part, ...summaryOf(findings.filter((finding) => finding.part === part))]);
  const details = findings.flatMap(({ part, title, result, detail }) =>
    detail ? [[part, result, title, detail]] : [],
  );
  return [
    columns([['Part', 'Result', 'Passed'], ...parts]),
    ...(details.length > 0 ? [columns([['Part', 'Result', 'Case', 'Details'], ...details])] : []),
    `The gateway ${hasFailure(findings) ? 'breaks' : 'meets'} the contract.`,
  ].join('\n\n');
}

function summaryOf(findings: readonly Finding[]): readonly [result: string, passed: string] {
  const results = findings.map(({ result }) => result).filter((result) => result !== 'skipped');
  if (results.length === 0) return ['skipped', '-'];
  const worst = (['FAIL', 'unsupported'] as const).find((result) => results.includes(result)) ?? 'pass';
  return [worst, `${results.filter((result) => result === 'pass').length} of ${results.length}`];
}
