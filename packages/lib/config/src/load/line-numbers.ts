import { HclError, hclItems, jsonItems, placeOf, type HclItem, type HclNode } from '@tribune/formats/hcl';
import type { Problem } from '../schema/problem';
import { isJson, type Source } from './read-source';

/** A file with the same mistake everywhere needs no more, and each takes time. */
const PROBLEMS_MAX = 50;

/** Adds the lines of the files on which the keys stand. */
export function withLines(problems: readonly Problem[], sources: readonly Source[]): readonly Problem[] {
  const files = new Map(sources.filter(({ isFile }) => isFile).map((source) => [source.name, source]));
  const items = new Map<Source, readonly HclItem[]>();
  return problems.map((problem, at) => {
    const source = files.get(problem.source);
    if (at >= PROBLEMS_MAX || !source || problem.key === '') return problem;
    if (!items.has(source)) items.set(source, itemsOf(source));
    const offset = offsetOf(items.get(source)!, stepsOf(problem.key));
    return offset === undefined ? problem : { ...problem, line: placeOf(source.text, offset).line };
  });
}

function itemsOf({ text, format }: Source): readonly HclItem[] {
  try {
    return isJson(text, format) ? jsonItems(text) : hclItems(text);
  } catch (error) {
    // JSON may be nested deeper than HCL.
    if (error instanceof HclError) return [];
    throw error;
  }
}

type Steps = readonly (string | number)[];

/** `services[0].port` → `services`, 0, `port`. */
const stepsOf = (key: string): Steps =>
  [...key.matchAll(/\[(\d+)\]|[^.[\]]+/g)].map(([text, index]) => (index === undefined ? text : Number(index)));

/** Where the key stands, or the nearest one around it that the text has. */
function offsetOf(items: readonly HclItem[], [name, ...rest]: Steps): number | undefined {
  const named = items.filter(({ keys }) => plain(keys[0]!.text) === plain(String(name)));
  if (named.length === 0) return undefined;
  const [index] = rest;
  const isElement = typeof index === 'number';
  const parts = named.flatMap(({ keys, value }) => partsOf(value, keys[0]!.at, isElement));
  const part = isElement ? parts[index] : parts.at(-1);
  if (!part) return named[0]!.keys[0]!.at;
  const inside = isElement ? rest.slice(1) : rest;
  const isDeeper = inside.length > 0 && part.node.kind === 'object';
  return (isDeeper ? offsetOf(part.node.items, inside) : undefined) ?? part.at;
}

interface Part {
  readonly node: HclNode;
  readonly at: number;
}

/** A repeated block and a list of objects are the same to the decoder, and so are an object and a list of one. */
function partsOf(node: HclNode, at: number, isElement: boolean): readonly Part[] {
  if (node.kind !== 'list' || (!isElement && node.elements.length !== 1)) return [{ node, at }];
  return node.elements.map((element) => ({ node: element, at: isElement ? element.at : at }));
}

/** Definitions know their keys in several spellings. */
const plain = (name: string): string => name.toLowerCase().replaceAll('_', '');
