/**
 * Keys are sorted as in Consul: by the bytes of their UTF-8 form, which is the order of code points. JavaScript
 * compares UTF-16 units, where U+10000 and above (surrogates, D800–DFFF) are sorted before U+E000–U+FFFF. Swapping the
 * two ranges in the key (as in ICU) makes the fast native comparison correct. Hardly any key needs it.
 */
export function sortKey(text: string): string {
  return NEEDS_ROTATION.test(text) ? text.replace(UPPER_UNIT, rotateUnit) : text;
}

/** Names of nodes, services and checks are case-insensitive, as in Consul. */
export function nameKey(name: string): string {
  return sortKey(name.toLowerCase());
}

/** Ends each part of a compound key, so that `('a', 'bc')` and `('ab', 'c')` differ and `a` is sorted before `a-b`. */
export const SEPARATOR = '\0';

export function compareKeys(a: string, b: string): number {
  // Equality is found sooner than order.
  return a < b ? -1 : a === b ? 0 : 1;
}

// Two expressions: a global one keeps `lastIndex` between calls of `test`.
const NEEDS_ROTATION = /[\ud800-\uffff]/;
const UPPER_UNIT = /[\ud800-\uffff]/g;

function rotateUnit(unit: string): string {
  const code = unit.charCodeAt(0);
  return String.fromCharCode(code >= 0xe000 ? code - 0x800 : code + 0x2000);
}
