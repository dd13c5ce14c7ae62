import {
  ConsulRows,
  listOfCounts,
  readArchive,
  readConsulArchive,
  type ArchiveMeta,
  type ArchiveTrust,
} from '@tribune/consul-data';
import { badRequest, HttpError } from '@tribune/platform/http-error';
import type { Spool } from './spool';

/** Reads a snapshot to its end and gives out its rows in chunks. */
export type ReadRows = (use: (rows: Uint8Array) => void | Promise<void>, trust?: ArchiveTrust) => Promise<ArchiveMeta>;

/** Larger uploads get a 413. */
const UPLOAD_BYTES_MAX = 16 * 2 ** 30;

export async function receive(upload: AsyncIterable<Uint8Array>, spool: Spool): Promise<void> {
  try {
    for await (const piece of upload) {
      if (spool.size + piece.length > UPLOAD_BYTES_MAX)
        throw new HttpError(413, `the snapshot is larger than ${UPLOAD_BYTES_MAX} bytes`);
      await spool.append(piece);
    }
  } catch (error) {
    if (error instanceof HttpError) throw error;
    throw new HttpError(400, 'the snapshot upload was interrupted', { cause: error });
  }
}

export const ownRows =
  (spool: Spool): ReadRows =>
  (use, trust) =>
    readArchive(spool.read(), use, trust);

export const consulRows =
  (spool: Spool, check: (rows: ConsulRows) => void): ReadRows =>
  async (use, trust) => {
    const rows = new ConsulRows(use);
    const meta = await readConsulArchive(spool.read(), (record) => rows.add(record), trust);
    await rows.flush();
    check(rows);
    return meta;
  };

/** Leaving something out must be a decision. */
export function refuseUnsupported(counts: ReadonlyMap<string, number>): void {
  if (counts.size === 0) return;
  throw badRequest(
    `the snapshot of Consul holds objects that are not supported yet (${listOfCounts(counts)}). ` +
      'With ?partial everything else is imported',
  );
}
