// `Flags` have 64 bits, more than a JavaScript number holds. Node 20 can neither read nor write them in JSON. In a text the
// quotes around the name would be escaped, so these patterns find members only.

/** Large `Flags` are given as text, which `BigInt()` also takes. */
export const parseJson = (text: string): unknown => JSON.parse(text.replace(/"Flags":\s*(\d{16,})/g, '"Flags":"$1"'));

export const printJson = (value: unknown): string =>
  JSON.stringify(value, (_, one: unknown) => (typeof one === 'bigint' ? one.toString() : one)).replace(
    /"Flags":"(\d+)"/g,
    '"Flags":$1',
  );
