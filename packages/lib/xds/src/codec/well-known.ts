import { invalid } from './types';

/** Messages that have a form of their own in protobuf's JSON: https://protobuf.dev/programming-guides/json/ */
export const WELL_KNOWN: Readonly<Record<string, (value: unknown, path: string) => object>> = {
  'google.protobuf.Duration': duration,
  'google.protobuf.Timestamp': timestamp,
  'google.protobuf.Struct': (value) => ({ fields: value }),
  'google.protobuf.Value': dynamic,
  'google.protobuf.ListValue': (value) => ({ values: value }),
};

/** A number, text or truth value in a message of its own, so that it can be absent. */
export const isWrapper = (name: string): boolean =>
  /^google\.protobuf\.(Bool|Bytes|Double|Float|U?Int32|U?Int64|String)Value$/.test(name);

const DURATION = /^(-?)(\d{1,12})(?:\.(\d{1,9}))?s$/;

function duration(value: unknown, path: string): object {
  const [, sign, seconds, fraction = ''] = DURATION.exec(String(value)) ?? [];
  if (seconds === undefined) throw invalid(`${path}: ${JSON.stringify(value)} is not a duration such as "1.5s"`);
  const factor = sign === '-' ? -1 : 1;
  return { seconds: factor * Number(seconds), nanos: factor * Number(fraction.padEnd(9, '0')) || undefined };
}

function timestamp(value: unknown, path: string): object {
  const ms = Date.parse(String(value));
  if (Number.isNaN(ms)) throw invalid(`${path}: ${JSON.stringify(value)} is not a time in RFC 3339`);
  return { seconds: Math.floor(ms / 1_000), nanos: (((ms % 1_000) + 1_000) % 1_000) * 1e6 };
}

function dynamic(value: unknown): object {
  if (value === null) return { nullValue: 0 };
  if (typeof value === 'number') return { numberValue: value };
  if (typeof value === 'string') return { stringValue: value };
  if (typeof value === 'boolean') return { boolValue: value };
  return Array.isArray(value) ? { listValue: value } : { structValue: value };
}

/** A `Struct` with everything inside, for messages that gRPC encodes. */
export const wholeStruct = (value: object): { readonly fields: Readonly<Record<string, object>> } => ({
  fields: Object.fromEntries(Object.entries(value).map(([name, one]) => [name, wholeValue(one)])),
});

function wholeValue(value: unknown): object {
  if (Array.isArray(value)) return { listValue: { values: value.map(wholeValue) } };
  return typeof value === 'object' && value !== null ? { structValue: wholeStruct(value) } : dynamic(value);
}
