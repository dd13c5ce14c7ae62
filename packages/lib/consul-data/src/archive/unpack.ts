import { MsgpackError, unpackAt as valueAt, unpackFirst as firstValues } from '@tribune/formats/msgpack';
import { ArchiveError } from './archive-error';

/** In a file of Consul, invalid MessagePack means that the file is damaged. */
const inArchive =
  <T>(unpack: (bytes: Buffer, n: number) => T) =>
  (bytes: Buffer, n: number): T => {
    try {
      return unpack(bytes, n);
    } catch (error) {
      throw error instanceof MsgpackError ? new ArchiveError(error.message) : error;
    }
  };

export const unpackAt = inArchive(valueAt);
export const unpackFirst = inArchive(firstValues);
