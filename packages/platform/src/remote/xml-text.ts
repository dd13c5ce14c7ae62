const ENTITIES: Readonly<Record<string, string>> = { lt: '<', gt: '>', amp: '&', quot: '"', apos: "'" };

/** Replaces the character references and predefined entities in the text of an XML element. */
export const decodedXml = (text: string): string =>
  text.replace(/&(?:#(x[\da-fA-F]{1,5}|\d{1,6})|(lt|gt|amp|quot|apos));/g, (_, code?: string, name = '') =>
    code === undefined ? ENTITIES[name]! : String.fromCodePoint(Number(`0${code}`)),
  );

/** Returns the encoded text of the first XML element with this name. */
export const elementIn = (xml: string, name: string): string | undefined =>
  new RegExp(`<${name}>([^<]*)</${name}>`).exec(xml)?.[1];

/** Returns the decoded texts of all XML elements with this name. */
export const elementsIn = (xml: string, name: string): readonly string[] =>
  Array.from(xml.matchAll(new RegExp(`<${name}>([^<]*)</${name}>`, 'g')), ([, text]) => decodedXml(text!));
