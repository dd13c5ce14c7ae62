import type { HclItem, HclNode } from '@tribune/formats/hcl';
import { draftsOf, keyOf } from './drafts';
import type { Scope, Selector } from './rule';
import { unreadableAt } from './rules-error';
import { TENANT_STANZAS, type Draft } from './stanzas';

type Label = HclItem['keys'][0];
type Block = readonly [label: Label, body: readonly HclItem[]];

const BLOCK = /^(partition|namespace)(_prefix)?$/;
const LABEL = /^[a-z0-9-]*$/;

/** Whether an item at the top level of a policy has a meaning only with tenants. */
export const needsTenants = (item: HclItem): boolean => BLOCK.test(keyOf(item)) || keyOf(item) === 'policy';

/** Returns the rules as written, including those in partition and namespace blocks. Throws RulesError. */
export function scopedDrafts(text: string, items: readonly HclItem[], scope: Scope = {}): readonly Draft[] {
  const own = draftsOf(text, items, TENANT_STANZAS).map((draft) => ({ ...draft, scope }));
  return [...own, ...items.flatMap((item) => draftsInBlock(text, item, scope))];
}

function draftsInBlock(text: string, item: HclItem, outer: Scope): readonly Draft[] {
  const [key, level, prefix] = BLOCK.exec(keyOf(item)) ?? [];
  if (key === undefined) return [];
  if (outer.namespace || (level === 'partition' && outer.partition)) {
    const around = outer.namespace ? 'namespace' : 'partition';
    throw unreadableAt(text, item.keys[0]!.at, `a ${around} block cannot contain a ${key} block`);
  }
  return blocksOf(text, item).flatMap(([label, body]) =>
    scopedDrafts(text, body, { ...outer, [level!]: selectorOf(text, label, prefix !== undefined) }),
  );
}

/** A block is written `namespace "a" { … }` or `namespace { "a" { … } }`. JSON can have a list in place of each object. */
function blocksOf(text: string, item: HclItem): readonly Block[] {
  const bodiesOf = ({ keys, value }: HclItem): readonly (readonly HclItem[])[] =>
    keys.length > 1 ? [[{ ...item, keys: keys.slice(1), value }]] : objectsIn(value);
  const objectsIn = (value: HclNode): readonly (readonly HclItem[])[] => {
    if (value.kind === 'object') return [value.items];
    if (value.kind === 'list') return value.elements.flatMap(objectsIn);
    throw unreadableAt(text, value.at, `${keyOf(item)} must be a block: ${keyOf(item)} "name" { … }`);
  };
  return bodiesOf(item)
    .flat()
    .flatMap((labelled) => bodiesOf(labelled).map((body): Block => [labelled.keys[0]!, body]));
}

function selectorOf(text: string, label: Label, isPrefix: boolean): Selector {
  const name = label.text.toLowerCase();
  if (!LABEL.test(name))
    throw unreadableAt(text, label.at, 'names of namespaces and partitions consist of letters, digits and hyphens');
  return { name: isPrefix ? name : name || 'default', isPrefix };
}
