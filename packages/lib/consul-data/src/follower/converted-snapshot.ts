import { consulRecords } from '../archive/consul-records';
import { readConsulArchive } from '../archive/snapshot-archive';
import { ConsulRows } from '../state/consul-rows';
import type { Base } from './follower-store';

export interface ConvertedSnapshot extends Pick<Base, 'unsupported' | 'begun' | 'notes'> {
  readonly chunks: readonly Uint8Array[];
}

/** A state of Consul, and its place in the log. */
export interface PlacedSnapshot {
  readonly base: Omit<Base, 'peers'>;
  readonly chunks: readonly Uint8Array[];
}

class Conversion {
  private readonly chunks: Uint8Array[] = [];
  readonly rows = new ConsulRows((chunk) => void this.chunks.push(Buffer.from(chunk)), { isBeforeLog: true });

  async finish(): Promise<ConvertedSnapshot> {
    const { rows, chunks } = this;
    await rows.flush();
    const begun = rows.begun.map((part) => ({ ...part, data: part.data.toString('base64') }));
    return { chunks, unsupported: [...rows.unsupported], begun, notes: rows.notes };
  }
}

/** Converts the `state.bin` of one of Consul's snapshots. */
export async function convertSnapshot(bytes: AsyncIterable<Uint8Array>): Promise<ConvertedSnapshot> {
  const conversion = new Conversion();
  for await (const record of consulRecords(bytes)) await conversion.rows.add(record);
  return conversion.finish();
}

/** Converts a file as `consul snapshot save` writes it. */
export async function convertArchive(file: AsyncIterable<Uint8Array>): Promise<PlacedSnapshot> {
  const conversion = new Conversion();
  const { Index, Term } = await readConsulArchive(file, (record) => conversion.rows.add(record));
  const { chunks, ...rest } = await conversion.finish();
  return { base: { index: Index, term: Term, ...rest }, chunks };
}
