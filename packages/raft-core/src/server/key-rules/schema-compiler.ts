import Ajv, { type AnySchemaObject, type Options, type SchemaObject, type ValidateFunction } from 'ajv';
import Ajv04 from 'ajv-draft-04';
import Ajv2019 from 'ajv/dist/2019';
import Ajv2020 from 'ajv/dist/2020';
import { RE2JS } from 're2js';

/** RE2 matches in linear time, unlike JavaScript's regular expressions. */
function pattern(text: string): { test(value: string): boolean; toString(): string } {
  const compiled = RE2JS.compile(RE2JS.translateRegExp(text));
  return { test: (value) => compiled.matcher(value).find(), toString: () => text };
}

const OPTIONS: Options = {
  strict: false,
  // The standard treats `format` as an annotation.
  validateFormats: false,
  // Otherwise every object would have the property `constructor`.
  ownProperties: true,
  logger: false,
  code: { regExp: Object.assign(pattern, { code: 'pattern' }) },
};

type Compiler = Pick<Ajv, 'compile' | 'addKeyword' | 'removeKeyword'>;

const draft06 = (): AnySchemaObject => require('ajv/dist/refs/json-schema-draft-06.json') as AnySchemaObject;

const LATEST = 'https://json-schema.org/draft/2020-12/schema';
const UNVERSIONED = 'json-schema.org/schema';
const DRAFTS = new Map<string, () => Compiler>([
  [LATEST, () => new Ajv2020(OPTIONS)],
  ['https://json-schema.org/draft/2019-09/schema', () => new Ajv2019(OPTIONS)],
  ['http://json-schema.org/draft-07/schema', () => new Ajv(OPTIONS)],
  ['http://json-schema.org/draft-06/schema', () => new Ajv(OPTIONS).addMetaSchema(draft06())],
  ['http://json-schema.org/draft-04/schema', () => new Ajv04(OPTIONS)],
]);

/** Compiles a JSON Schema by the draft that its root names. Throws if the schema cannot be used. */
export function compileSchema(text: string): ValidateFunction {
  const schema = JSON.parse(text) as AnySchemaObject;
  // Ajv would return a promise for each value, which looks like success.
  if (schema.$async) throw new Error('$async is not a keyword of JSON Schema');
  const draft = draftOf(schema.$schema ?? LATEST);
  const compiler = DRAFTS.get(draft)!();
  compiler.removeKeyword('multipleOf').addKeyword({
    keyword: 'multipleOf',
    type: 'number',
    schemaType: 'number',
    errors: false,
    error: { message: ({ schema: divisor }) => `must be multiple of ${String(divisor)}` },
    validate: (divisor: number, value: number) => isMultiple(value, divisor),
  });
  return compiler.compile({ ...schema, $schema: draft } as SchemaObject);
}

/** People write the names of drafts with either scheme, and with or without `#`. */
function draftOf(draft: unknown): string {
  const plain = (name: unknown): string => String(name).replace(/^https?:\/\/|#$/g, '');
  const found = [...DRAFTS.keys()].find((name) => plain(name) === plain(draft));
  if (found !== undefined || plain(draft) === UNVERSIONED) return found ?? LATEST;
  throw new Error(`$schema is ${JSON.stringify(draft)}; the supported drafts are ${[...DRAFTS.keys()].join(', ')}`);
}

/** Divides the decimal numbers exactly; in floating point, 19.99 is not a multiple of 0.01. */
function isMultiple(value: number, divisor: number): boolean {
  if (!Number.isFinite(value) || !Number.isFinite(divisor)) return false;
  const [one, other] = [decimalOf(value), decimalOf(divisor)];
  const exponent = Math.min(one.exponent, other.exponent);
  const scaled = (decimal: Decimal): bigint => decimal.digits * 10n ** BigInt(decimal.exponent - exponent);
  return scaled(one) % scaled(other) === 0n;
}

/** The number `digits × 10^exponent`. */
interface Decimal {
  readonly digits: bigint;
  readonly exponent: number;
}

function decimalOf(value: number): Decimal {
  const [mantissa = '', exponent] = value.toExponential().split('e');
  const [whole = '', fraction = ''] = mantissa.split('.');
  return { digits: BigInt(whole + fraction), exponent: Number(exponent) - fraction.length };
}
