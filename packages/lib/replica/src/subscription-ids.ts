/** An ID has 32 bits. The agent's own subscriptions have the lower half, and those for its clients the upper one. */
const HALF = 2 ** 31;

/** Returns whether a subscription is for a client's token, and so has all rows of its topic. */
export const isOfToken = (id: number): boolean => id >= HALF;

/** Returns the next free ID in the same half. After the last one, it begins again. */
export function idAfter(last: number, inUse: { has(id: number): boolean }): number {
  const base = isOfToken(last) ? HALF : 0;
  let id = last;
  do id = base + ((id - base) % (HALF - 1)) + 1;
  while (inUse.has(id));
  return id;
}

export const BEFORE_OWN_IDS = 0;
export const BEFORE_TOKEN_IDS = HALF;
