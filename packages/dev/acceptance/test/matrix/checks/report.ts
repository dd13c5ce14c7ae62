import type { Response } from '../transports/messages';

const EXAMPLES = 2;

/** `MATRIX_ONLY` is a regular expression that selects operations by name. */
const ONLY = new RegExp(process.env.MATRIX_ONLY ?? '');
let sample: RegExp | undefined;

export const isSelected = (operation: string): boolean => ONLY.test(operation) && (sample?.test(operation) ?? true);

/** Limits the tests of the current file to these operations. */
export function selectSample(operations: RegExp): void {
  beforeAll(() => void (sample = operations));
  afterAll(() => void (sample = undefined));
}

export const isAllSelected = process.env.MATRIX_ONLY === undefined;

/** Collects the mismatches of a test, so that one run shows all of them. */
export class Report {
  private readonly examples = new Map<string, string[]>();

  /** Mismatches with the same operation and problem are counted, and the first ones are printed. */
  add(operation: string, problem: string, who: string, ...responses: readonly Response[]): void {
    const title = `${operation}: ${problem}`;
    const examples = this.examples.get(title) ?? [];
    this.examples.set(title, examples);
    examples.push(examples.length < EXAMPLES ? [`  ${who}`, ...described(responses)].join('\n') : '');
  }

  /** Throws if there was any mismatch. */
  conclude(): void {
    const sections = [...this.examples].map(
      ([title, all]) => `${title} (${all.length} times)\n${all.slice(0, EXAMPLES).join('\n')}`,
    );
    if (sections.length > 0)
      throw new Error(`${sections.length} kinds of mismatches\n\n${sections.sort().join('\n\n')}`);
  }
}

/** Of two responses, it shows the part where they begin to differ. */
function described(responses: readonly Response[]): readonly string[] {
  const [first = '', second = ''] = responses.map(({ body }) => body);
  let same = 0;
  while (same < first.length && first[same] === second[same]) same++;
  const start = first === second ? 0 : Math.max(0, same - 60);
  return responses.map(
    ({ status, body, replay }) => `    ${replay()}\n      ${status} ${JSON.stringify(body.slice(start, start + 200))}`,
  );
}

export async function reporting(check: (report: Report) => Promise<void>): Promise<void> {
  const report = new Report();
  await check(report);
  report.conclude();
}
