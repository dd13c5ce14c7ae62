/** How a later source adds to the keys whose inside another decoder reads. */
import type { PlainObject, PlainValue } from '@tribune/formats/hcl';
import type { Leaf } from './field';
import { isObject, opaque } from './kinds';

type Unite = (earlier: PlainValue, later: PlainValue) => PlainValue;

export const united = (unite: Unite): Leaf<PlainValue> => ({ ...opaque(), unite });

/** Returns one object for a block, or for a list of blocks. Returns undefined for any other value. */
function blockOf(value: PlainValue): PlainObject | undefined {
  const blocks = [value].flat();
  return blocks.length > 0 && blocks.every(isObject) ? Object.fromEntries(blocks.flatMap(Object.entries)) : undefined;
}

/** `member` decides about the members that both have. Consul reads null as "not given". */
function uniteBlocks(earlier: PlainValue, later: PlainValue, member: Unite): PlainValue {
  const [before, after] = [blockOf(earlier), blockOf(later)];
  if (!before || !after) return later;
  const members = new Map(Object.entries(before));
  for (const [name, value] of Object.entries(after))
    if (value !== null) members.set(name, member(members.get(name) ?? null, value));
  return Object.fromEntries(members);
}

/** A later member replaces the earlier one as a whole, as in Consul's maps. */
export const byMember: Unite = (earlier, later) => uniteBlocks(earlier, later, (_, value) => value);

/** Inner objects unite, too. A list is one value, as in the files of `tribune snapshot agent`. */
export const byPlace: Unite = (earlier, later) => uniteBlocks(earlier, later, byPlace);

/** Inner objects unite and lists are extended, as in Consul's groups of keys. */
export const asGroup: Unite = (earlier, later) =>
  uniteBlocks(earlier, later, (before, after) =>
    isList(before) && isList(after) ? [...before, ...after] : byMember(before, after),
  );

const isList = (value: PlainValue): value is readonly PlainValue[] => Array.isArray(value) && !blockOf(value);
