import * as asn1 from 'asn1js';

export type Element = asn1.AsnType;

export const sequence = (...value: readonly Element[]): asn1.Sequence => new asn1.Sequence({ value: [...value] });
export const set = (...value: readonly Element[]): asn1.Set => new asn1.Set({ value: [...value] });
export const oid = (value: string): asn1.ObjectIdentifier => new asn1.ObjectIdentifier({ value });
export const octets = (bytes: Uint8Array): asn1.OctetString => new asn1.OctetString({ valueHex: exact(bytes) });
export const bits = (bytes: Uint8Array, unusedBits = 0): asn1.BitString =>
  new asn1.BitString({ valueHex: exact(bytes), unusedBits });
export const yes = (): asn1.Boolean => new asn1.Boolean({ value: true });
export const nothing = (): asn1.Null => new asn1.Null();

/** As Go chooses: the simpler type, if it has all characters. */
export const text = (value: string): Element =>
  /^[A-Za-z0-9 '()+,\-./:=?]*$/.test(value) ? new asn1.PrintableString({ value }) : new asn1.Utf8String({ value });

/** UTCTime ends with the year 2049. */
export const time = (valueDate: Date): Element =>
  valueDate.getUTCFullYear() < 2050 ? new asn1.UTCTime({ valueDate }) : new asn1.GeneralizedTime({ valueDate });

/** A positive number of any length. */
export function integer(hex: string): asn1.Integer {
  const digits = hex.replace(/^0+(?=.)/, '');
  const bytes = Buffer.from(digits.length % 2 === 0 ? digits : `0${digits}`, 'hex');
  return new asn1.Integer({ valueHex: exact(bytes[0]! < 0x80 ? bytes : Buffer.concat([Buffer.of(0), bytes])) });
}

/** Context-specific tags: around an element, or in the place of its own. */
export const tagged = (tagNumber: number, ...value: readonly Element[]): asn1.Constructed =>
  new asn1.Constructed({ idBlock: { tagClass: 3, tagNumber }, value: [...value] });
export const implicit = (tagNumber: number, bytes: Uint8Array): asn1.Primitive =>
  new asn1.Primitive({ idBlock: { tagClass: 3, tagNumber }, valueHex: exact(bytes) });

export const parse = (der: Uint8Array): Element => asn1.fromBER(exact(der)).result;
export const bytesOf = (element: Element): Uint8Array => new Uint8Array(element.toBER());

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
