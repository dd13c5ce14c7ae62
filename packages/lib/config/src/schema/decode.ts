import type { PlainObject, PlainValue } from '@tribune/formats/hcl';
import { nearest } from '@tribune/platform/nearest';
import { isObject, shown } from './kinds';
import type { AnyLeaf, Fields, Given } from './field';

export interface Finding {
  readonly key: string;
  readonly message: string;
}

export interface DecodeResult<F extends Fields> {
  readonly given: Given<F>;
  readonly problems: readonly Finding[];
}

type Tree = Record<string, unknown>;

/**
 * Reads one source against the table, as Consul's decoder does: names match in any case, and a list of one stands for
 * its element. Every unknown key and wrong type is reported; the rest is kept.
 */
export function decode<F extends Fields>(raw: PlainObject, fields: F): DecodeResult<F> {
  const problems: Finding[] = [];
  return { given: decodeGroup(raw, fields, '', problems) as Given<F>, problems };
}

function decodeGroup(raw: PlainObject, fields: Fields, prefix: string, problems: Finding[]): Tree {
  const tree: Tree = {};
  for (const [key, value] of Object.entries(raw)) {
    const path = prefix === '' ? key : `${prefix}.${key}`;
    const name = Object.hasOwn(fields, key) ? key : key.toLowerCase();
    const field = Object.hasOwn(fields, name) ? fields[name] : undefined;
    const only = Array.isArray(value) && value.length === 1 ? (value[0] as PlainValue) : value;
    if (!field) problems.push({ key: path, message: unknownKey(key, fields) });
    // Consul reads null as "not given".
    else if (value === null) continue;
    else if (field.kind === 'leaf')
      decodeLeaf(field.merge === 'replace' ? only : value, field, path, problems, (read) => (tree[name] = read));
    else if (isObject(only)) tree[name] = decodeGroup(only, field.fields, path, problems);
    else problems.push({ key: path, message: notAnObject(value) });
  }
  return tree;
}

function decodeLeaf(
  raw: PlainValue,
  leaf: AnyLeaf,
  path: string,
  problems: Finding[],
  keep: (value: unknown) => void,
): void {
  const reading = leaf.read(raw);
  if ('problem' in reading) problems.push({ key: path, message: reading.problem });
  else keep(reading.value);
}

function notAnObject(value: PlainValue): string {
  return Array.isArray(value)
    ? `given ${value.length} times, one is allowed`
    : `expected an object, got ${shown(value)}`;
}

function unknownKey(key: string, fields: Fields): string {
  const near = nearest(key, Object.keys(fields));
  return near === undefined ? 'invalid config key' : `invalid config key, did you mean "${near}"?`;
}
