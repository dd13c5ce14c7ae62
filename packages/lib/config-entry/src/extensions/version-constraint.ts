const WORD = String.raw`[0-9A-Za-z~-]`;
const LABEL = String.raw`(?:-\d${WORD}*(?:\.${WORD}+)*|-?[A-Za-z~-]${WORD}*(?:\.${WORD}+)*)`;
const VERSION = String.raw`v?\d+(?:\.\d+)*${LABEL}?(?:\+${WORD}+(?:\.${WORD}+)*)?`;
const CONSTRAINT = new RegExp(String.raw`^\s*(?:(?:=|!=|>=|<=|~>|>|<)\s*)?${VERSION}\s*$`);

/** What is wrong with a list like `>= 1.16.0, < 2`. */
export function constraintProblem(constraints: string): string | undefined {
  if (constraints === '') return undefined;
  const malformed = constraints.split(',').find((one) => !CONSTRAINT.test(one));
  return malformed === undefined ? undefined : `Malformed constraint: ${malformed}`;
}

const PARTS = /^\s*(=|!=|>=|<=|~>|>|<)?\s*v?(\d+(?:\.\d+)*)/;

/** Whether a released version fits a list of constraints. */
export const fitsConstraints = (version: string, constraints: string): boolean =>
  constraints === '' || constraints.split(',').every((one) => fits(numbersOf(version), one));

function fits(version: readonly number[], constraint: string): boolean {
  const [, operator = '=', text = ''] = PARTS.exec(constraint) ?? [];
  const wanted = numbersOf(text);
  const order = compared(version, wanted);
  // `~> 1.2.3` is at least that, and before 1.3.
  if (operator === '~>') return order >= 0 && compared(version.slice(0, wanted.length - 1), wanted.slice(0, -1)) === 0;
  if (operator === '!=') return order !== 0;
  return (
    (operator.includes('=') && order === 0) || (operator[0] === '>' && order > 0) || (operator[0] === '<' && order < 0)
  );
}

const numbersOf = (text: string): readonly number[] =>
  text
    .replace(/[-+].*$/, '')
    .split('.')
    .map(Number);

/** Below 0 if `a` is the older one. Missing numbers are 0. */
function compared(a: readonly number[], b: readonly number[]): number {
  const place = Array.from({ length: Math.max(a.length, b.length) }).findIndex(
    (_, at) => (a[at] ?? 0) !== (b[at] ?? 0),
  );
  return place < 0 ? 0 : (a[place] ?? 0) - (b[place] ?? 0);
}
