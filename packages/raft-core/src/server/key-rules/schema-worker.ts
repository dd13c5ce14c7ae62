import { parentPort } from 'node:worker_threads';
import { quoteGo } from '@tribune/http-api/text';
import { BoundedMap } from '@tribune/platform/bounded-map';
import { declareSize } from '@tribune/platform/size';
import type { ErrorObject, ValidateFunction } from 'ajv';
import { compileSchema } from './schema-compiler';

/** A request to the thread; it handles one at a time. Without a value, only the schema is checked. */
export interface SchemaRequest {
  /** JSON text. */
  readonly schema: string;
  readonly value?: Uint8Array;
}

/** What is wrong, as a part of a sentence. */
export interface SchemaAnswer {
  readonly problem?: string;
}

/** Compiled schemas. */
const COMPILED_MAX = declareSize({ name: 'raft-core.compiledSchemas', default: 64, min: 1 });
const compiled = new BoundedMap<string, ValidateFunction>({ sizeMax: COMPILED_MAX });

function validatorOf(schema: string): ValidateFunction {
  let validate = compiled.get(schema);
  if (validate) return validate;
  validate = compileSchema(schema);
  compiled.set(schema, validate);
  return validate;
}

const text = new TextDecoder('utf-8', { fatal: true });

/** Bytes that are no JSON are a text: `blue` is the same as `"blue"`. */
function read(bytes: Uint8Array): { readonly value: unknown; readonly syntax?: string } {
  const value = text.decode(bytes);
  try {
    return { value: JSON.parse(value) as unknown };
  } catch (error) {
    return { value, syntax: (error as Error).message };
  }
}

function problemIn(schema: string, bytes: Uint8Array): string | undefined {
  const validate = validatorOf(schema);
  let given: ReturnType<typeof read>;
  try {
    given = read(bytes);
  } catch {
    return 'it is not valid UTF-8';
  }
  if (validate(given.value)) return undefined;
  const problem = shortened(reasonOf(validate.errors![0]!));
  return given.syntax === undefined ? problem : `${problem} (it is not JSON: ${given.syntax})`;
}

/** A reason can quote much of the schema, and a transaction has one for each of many thousand values. */
const REASON_LENGTH_MAX = 500;

const shortened = (reason: string): string =>
  reason.length > REASON_LENGTH_MAX ? `${reason.slice(0, REASON_LENGTH_MAX).toWellFormed()}…` : reason;

/** `/port must be integer` */
function reasonOf({ instancePath, message = 'is wrong', params }: ErrorObject): string {
  const { additionalProperty, unevaluatedProperty, allowedValues, allowedValue } = params as Record<string, unknown>;
  const named = additionalProperty ?? unevaluatedProperty;
  const values = Array.isArray(allowedValues) ? allowedValues : allowedValue === undefined ? [] : [allowedValue];
  const detail = typeof named === 'string' ? quoteGo(named) : values.map((value) => JSON.stringify(value)).join(', ');
  return `${instancePath || 'it'} ${message}${detail && `: ${detail}`}`;
}

function answer({ schema, value }: SchemaRequest): SchemaAnswer {
  try {
    if (!value) validatorOf(schema);
    const problem = value && problemIn(schema, value);
    return problem === undefined ? {} : { problem };
  } catch (error) {
    return { problem: `the schema cannot be used: ${(error as Error).message}` };
  }
}

parentPort?.on('message', (request: SchemaRequest) => parentPort!.postMessage(answer(request)));
// The time limit begins when the library is loaded.
parentPort?.postMessage({});
