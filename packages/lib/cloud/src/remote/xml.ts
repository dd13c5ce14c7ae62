import type * as Xmldom from '@xmldom/xmldom';

/** A parsed document, or one of its elements. */
export type Xml = Xmldom.Document | Xmldom.Element;

/** A parsed element takes nearly 1 KB. A page of 250 instances of EC2 has about 60,000 tags. */
const TAGS_MAX = 500_000;

/** Parses a response, without expanding the entities that it declares. The error does not quote the text, which can hold secrets. */
export function xmlOf(text: string, source: string): Xml {
  if (text.split('<', TAGS_MAX + 2).length > TAGS_MAX + 1) throw new Error(`${source} has more than ${TAGS_MAX} tags`);
  // Most agents never read XML.
  const { DOMParser, onErrorStopParsing } = require('@xmldom/xmldom') as typeof Xmldom;
  try {
    return new DOMParser({ onError: onErrorStopParsing, locator: false }).parseFromString(text.trim(), 'text/xml');
  } catch {
    throw new Error(`${source} is not well-formed XML`);
  }
}

/** Returns the elements with this name at any depth, or only those directly within an element called `parent`. */
export const elementsIn = (xml: Xml, name: string, parent?: string): readonly Xml[] =>
  [...xml.getElementsByTagName(name)].filter((one) => parent === undefined || one.parentNode?.nodeName === parent);

/** Returns the texts of the elements with this name at any depth. */
export const textsIn = (xml: Xml, name: string): readonly string[] =>
  elementsIn(xml, name).map(({ textContent }) => textContent ?? '');
