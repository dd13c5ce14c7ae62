const ENTITIES: Readonly<Record<string, string>> = { lt: '<', gt: '>', amp: '&', quot: '"', apos: "'" };

/** Replaces the character references and predefined entities in the text of an XML element. */
export const decodedXml = (text: string): string =>
  text.replace(/&(?:#(x[\da-fA-F]{1,5}|\d{1,6})|(lt|gt|amp|quot|apos));/g, (_, code?: string, name = '') =>
    code === undefined ? ENTITIES[name]! : String.fromCodePoint(Number(`0${code}`)),
  );
