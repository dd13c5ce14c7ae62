import { reportMissingInternal } from './missing-internal';

type Latin1Slice = (this: Uint8Array, from: number, to: number) => string;

function ordinarySlice(): Latin1Slice {
  reportMissingInternal('Buffer.latin1Slice', 'writes take a little more CPU time');
  return function (from, to) {
    return Buffer.from(this.buffer, this.byteOffset, this.byteLength).toString('latin1', from, to);
  };
}

/** This undocumented method of Buffer also works on a Uint8Array, and makes no further view of it. */
export const latin1Slice: Latin1Slice =
  (Buffer.prototype as { latin1Slice?: Latin1Slice }).latin1Slice ?? ordinarySlice();
