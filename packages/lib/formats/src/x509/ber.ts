import * as asn1 from 'asn1js';

/** A part of a parsed structure. */
export type Element = asn1.AsnType;

/** Invalid bytes give an element without children. The library returns one for most of them, but throws for some texts and times. */
export function parse(der: Uint8Array): Element {
  try {
    return asn1.fromBER(exact(der)).result;
  } catch {
    return new asn1.Null();
  }
}

/** Returns the bytes from which an element was parsed. */
export const bytesOf = (element: Element): Uint8Array => element.valueBeforeDecodeView;

export const childrenOf = (element: Element | undefined): readonly Element[] =>
  element instanceof asn1.Constructed ? element.valueBlock.value : [];
export const octetsOf = (element: Element | undefined): Uint8Array =>
  element instanceof asn1.OctetString ? element.valueBlock.valueHexView : new Uint8Array();
export const isOid = (element: Element | undefined, value: string): boolean =>
  element instanceof asn1.ObjectIdentifier && element.getValue() === value;

/** The bytes of an element whose type only its tag tells. */
export const contentOf = (element: Element): Uint8Array =>
  element instanceof asn1.Primitive ? element.valueBlock.valueHexView : new Uint8Array();
/** The number of a context-specific tag. */
export const tagOf = ({ idBlock }: Element): number | undefined =>
  idBlock.tagClass === 3 ? idBlock.tagNumber : undefined;

/** The library uses the whole underlying buffer, and Node's buffers are often views of larger ones. */
const exact = (bytes: Uint8Array): ArrayBuffer => new Uint8Array(bytes).buffer;

export const numberOf = (element: Element | undefined): number | undefined =>
  element instanceof asn1.Integer ? element.valueBlock.valueDec : undefined;

export const textOf = (element: Element): string | undefined =>
  element instanceof asn1.BaseStringBlock ? element.getValue() : undefined;
