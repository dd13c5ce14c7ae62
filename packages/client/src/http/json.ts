// `Flags` have 64 bits, more than a JavaScript number holds.

/**
 * Large `Flags` are given as text, which `BigInt()` also takes. A reviver would be several times slower. In a text the quotes
 * around the name would be escaped, so the pattern finds members only.
 */
export const parseJson = (text: string): unknown => JSON.parse(text.replace(/"Flags":\s*(\d{16,})/g, '"Flags":"$1"'));

/** The types of ES2025 lack it. */
const { rawJSON } = JSON as unknown as { readonly rawJSON: (text: string) => unknown };

export const printJson = (value: unknown): string =>
  JSON.stringify(value, (_, one: unknown) => (typeof one === 'bigint' ? rawJSON(one.toString()) : one));
