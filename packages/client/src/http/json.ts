// `Flags` have 64 bits, more than a JavaScript number holds.

/**
 * Large `Flags` are given as text, which `BigInt()` also takes. A reviver would be several times slower. In a text the quotes
 * around the name would be escaped, so the pattern finds members only.
 */
export const parseJson = (text: string): unknown => JSON.parse(text.replace(/"Flags":\s*(\d{16,})/g, '"Flags":"$1"'));

export const printJson = (value: unknown): string =>
  JSON.stringify(value, (_, one: unknown) => (typeof one === 'bigint' ? JSON.rawJSON(one.toString()) : one));
