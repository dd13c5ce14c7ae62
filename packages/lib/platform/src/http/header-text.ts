/**
 * Text in HTTP headers, as Go writes it: in UTF-8. Node takes a character for a byte, and throws for characters that are none.
 * @packageDocumentation
 */

const PLAIN = /^[\t\x20-\x7e]*$/;
const CONTROLS = /[\x00-\x08\x0a-\x1f\x7f]+/g;
const NAME = /^[!#$%&'*+.^_`|~0-9A-Za-z-]+$/;

/** The text without what could end the header. */
const onOneLine = (text: string): string => (PLAIN.test(text) ? text : text.replace(CONTROLS, ' ').trim());

/** For Node: a character for each byte of the text. */
export function headerValue(text: string): string {
  return PLAIN.test(text) ? text : Buffer.from(onOneLine(text)).toString('latin1');
}

/** The text of a header that was received. */
export function headerText(value: string): string {
  return PLAIN.test(value) ? value : Buffer.from(value, 'latin1').toString();
}

/** Headers that can be sent, without those whose name no header can have. Names and values alternate. */
export function validHeaders(headers: readonly string[]): readonly string[] {
  const isValid = (name: string): boolean => NAME.test(name);
  return headers.flatMap((name, place) =>
    place % 2 === 0 && isValid(name) ? [name, onOneLine(headers[place + 1] ?? '')] : [],
  );
}

/** Whether all of them are ASCII on one line, so that Node sends them as they are. */
export function arePlain(headers: readonly string[]): boolean {
  for (const text of headers) if (!PLAIN.test(text)) return false;
  return true;
}
