import { hclItems, type HclItem, type HclNode } from './syntax';

export type HclValue = string | number | boolean | readonly HclValue[] | HclObject | HclBlocks;
export interface HclObject {
  [key: string]: HclValue;
}

/**
 * Every object that was given under one key, in order. HCL 1 does not say whether `service { … }` means one thing or
 * the first of a list; the reader of the tree knows, so the tree keeps the question open.
 */
export class HclBlocks {
  constructor(readonly objects: readonly HclObject[]) {}
}

/**
 * Parses HCL 1: `key = value`, `key { … }`, `key "label" { … }`, comments, heredocs. A repeated scalar wins over the
 * earlier one; repeated lists and blocks add up. Throws HclError.
 */
export function parseHcl(text: string): HclObject {
  return objectOf(hclItems(text));
}

function objectOf(items: readonly HclItem[]): HclObject {
  const object: HclObject = Object.create(null) as HclObject;
  for (const { keys, value } of items) add(object, keys[0]!.text, labelled(keys.slice(1), valueOf(value)));
  return object;
}

function labelled(labels: HclItem['keys'], value: HclValue): HclValue {
  return labels.reduceRight((inner, label) => new HclBlocks([{ [label.text]: inner }]), value);
}

function valueOf(node: HclNode): HclValue {
  if (node.kind === 'literal') return node.value;
  if (node.kind === 'object') return new HclBlocks([objectOf(node.items)]);
  return node.elements.map((element) => (element.kind === 'object' ? objectOf(element.items) : valueOf(element)));
}

function add(object: HclObject, key: string, value: HclValue): void {
  const before = object[key];
  if (before instanceof HclBlocks && value instanceof HclBlocks) {
    object[key] = new HclBlocks([...before.objects, ...value.objects]);
  } else if (Array.isArray(before) && Array.isArray(value)) {
    object[key] = [...before, ...value];
  } else if (Array.isArray(before) && value instanceof HclBlocks) {
    object[key] = [...before, ...value.objects];
  } else if (before instanceof HclBlocks && Array.isArray(value)) {
    object[key] = [...before.objects, ...value];
  } else {
    object[key] = value;
  }
}
