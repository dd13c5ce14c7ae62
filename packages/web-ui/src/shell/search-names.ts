/** The words of a search. Each must be in what is found. */
export const wordsOf = (text: string): readonly string[] => text.toLowerCase().split(/\s+/).filter(Boolean);

export const hasWords = (text: string, words: readonly string[]): boolean => {
  const lower = text.toLowerCase();
  return words.every((word) => lower.includes(word));
};

/** Whether one of the names is the whole text. */
export const isNamed = (names: readonly string[], text: string): boolean =>
  names.some((name) => name.toLowerCase() === text.toLowerCase());

/**
 * Returns the items whose names contain all words. An exact name comes first, then names that begin with the first word, then words
 * that do, then the others. Among equals, short names come first.
 */
export function bestNames<Item>(
  items: readonly Item[],
  text: string,
  namesOf: (item: Item) => readonly string[],
): readonly Item[] {
  const words = wordsOf(text);
  const [first] = words;
  if (first === undefined) return items;
  const found: { readonly item: Item; readonly name: string; readonly rank: number }[] = [];
  for (const item of items) {
    const names = namesOf(item);
    const name = names.join(' ').toLowerCase();
    if (!hasWords(name, words)) continue;
    const at = name.indexOf(first);
    found.push({ item, name, rank: isNamed(names, text) ? -1 : at === 0 ? 0 : /[a-z0-9]/.test(name[at - 1]!) ? 2 : 1 });
  }
  found.sort((a, b) => a.rank - b.rank || a.name.length - b.name.length || (a.name < b.name ? -1 : 1));
  return found.map(({ item }) => item);
}
