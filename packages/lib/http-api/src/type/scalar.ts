import type { JsonSchema } from '../description/json-schema';
import { NumberLiteral } from '../json/parse-json';
import { Problem, type ScalarRules } from './reading';
import type { Selector } from './selector';
import { asItIs, type Type } from './type';

export interface ScalarOptions<T, Given> extends Pick<ScalarRules<T>, 'exact'> {
  readonly schema: JsonSchema<Given>;
  /** @default schema */
  readonly printedSchema?: JsonSchema;
  /** @default exact */
  readonly loose?: ScalarRules<T>['loose'];
  readonly selector?: Selector;
}

/** A value without parts. Null is its zero. */
export function scalar<T, Given = T, Printed = Given>(
  goName: string,
  zero: T,
  { exact, loose = exact, schema, printedSchema = schema, selector }: ScalarOptions<T, Given>,
): Type<T, Given, Printed> {
  const rules: ScalarRules<T> = { goName, zero, exact, loose };
  return {
    goName,
    zero,
    schema: () => schema,
    printedSchema: () => printedSchema as JsonSchema<Printed>,
    selector: () => selector,
    read: (given, reading) => (given === null ? zero : reading.scalar(given, rules)),
    print: asItIs,
  };
}

/** A number as it was written. Undefined: the value is no number. */
export const numberText = (given: unknown): string | undefined =>
  given instanceof NumberLiteral
    ? given.text
    : typeof given === 'number' || typeof given === 'bigint'
      ? String(given)
      : undefined;

export const misfit = (literal: string): Problem => new Problem(`number ${literal}`, true);
