import type { PackedMap, PackedValue } from '@tribune/formats/msgpack';
import type { ConsulRecord } from '../archive/consul-records';
import { bytesOf, membersOf, uint64Of } from './consul-json';

/** One part of a request that was too large for one log entry. */
export interface RequestPart {
  readonly term: number;
  /** The decimal number that all parts of the request share. */
  readonly operation: string;
  readonly at: number;
  readonly count: number;
  readonly data: Buffer;
}

/** The type of the snapshot record in which go-raftchunking keeps incomplete requests. */
export const CHUNKING_STATE = 29;

/** The parts that a snapshot record holds. The log after the snapshot may complete their requests. */
export function partsIn({ type, value }: ConsulRecord): readonly RequestPart[] {
  if (type !== CHUNKING_STATE) return [];
  const requests = membersOf(value, 'ChunkingState').get('ChunkMap') as PackedMap | null | undefined;
  return [...(requests?.values() ?? [])]
    .flatMap((parts) => (parts ?? []) as readonly PackedValue[])
    .filter((part) => part !== null)
    .map((part) => partOf(membersOf(part, 'ChunkInfo')));
}

const partOf = (members: PackedMap): RequestPart => ({
  term: Number(uint64Of(members, 'Term')),
  operation: String(uint64Of(members, 'OpNum')),
  at: Number(uint64Of(members, 'SequenceNum')),
  count: Number(uint64Of(members, 'NumChunks')),
  data: Buffer.from(bytesOf(members, 'Data')),
});
