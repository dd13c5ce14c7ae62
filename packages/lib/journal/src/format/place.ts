/** Where a change stands in the journal: its revision, and its number among the changes of that revision. */
export interface Place {
  readonly revision: number;
  readonly position: number;
}

/** Bytes of an encoded place. */
export const PLACE_BYTES = 12;

/** Big-endian, so that encoded places have the order of places. */
export function writePlace(target: Buffer, { revision, position }: Place, offset: number): void {
  target.writeUInt32BE(Math.floor(revision / 2 ** 32), offset);
  target.writeUInt32BE(revision % 2 ** 32, offset + 4);
  target.writeUInt32BE(position, offset + 8);
}

export const readPlace = (bytes: Buffer, offset: number): Place => ({
  revision: bytes.readUInt32BE(offset) * 2 ** 32 + bytes.readUInt32BE(offset + 4),
  position: bytes.readUInt32BE(offset + 8),
});

export const comparePlaces = (a: Place, b: Place): number => a.revision - b.revision || a.position - b.position;

/** The smallest place after this one. */
export const after = ({ revision, position }: Place): Place => ({ revision, position: position + 1 });

/** All changes from `from` up to, but not including, `to`. */
export interface Span {
  readonly from: Place;
  readonly to: Place;
}

export const startOf = (revision: number): Place => ({ revision, position: 0 });
export const EVERYTHING: Span = { from: startOf(0), to: startOf(Number.MAX_SAFE_INTEGER) };

export const isWithin = (place: Place, { from, to }: Span): boolean =>
  comparePlaces(place, from) >= 0 && comparePlaces(place, to) < 0;
