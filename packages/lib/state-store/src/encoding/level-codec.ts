import { LEVEL } from '@tribune/model';
import { EncodingError } from './packer';

/** What a server must know to read a state. It is replicated, but in no table, because a restored backup must not replace it. */
export interface LevelMark {
  /** The highest level that a `cluster-level` command has named, or 0. */
  readonly level: number;
  /** How far revisions are ahead of the indexes of the Raft log. */
  readonly offset: number;
}

export const NO_LEVEL_MARK: LevelMark = { level: 0, offset: 0 };

/** This takes the place of a chunk's version byte. Releases below level 6 know no such version, and so refuse the snapshot. */
const MARK = 254;

/** The first chunk of a snapshot. Later levels must keep this form, so that this one can say why it refuses them. */
export const encodeLevelMark = (mark: LevelMark): Uint8Array =>
  Buffer.concat([Buffer.of(MARK), Buffer.from(JSON.stringify(mark))]);

export function levelMarkOf(chunk: Uint8Array): LevelMark | undefined {
  if (chunk[0] !== MARK) return undefined;
  const { level, offset } = JSON.parse(Buffer.from(chunk.subarray(1)).toString()) as LevelMark;
  refuseLaterLevel(level);
  return { level, offset };
}

export function refuseLaterLevel(level: number): void {
  if (level <= LEVEL) return;
  throw new EncodingError(
    { code: 'STATE_ENCODING' },
    `the cluster has level ${level}, and this server knows only ${LEVEL} (written by a newer version)`,
  );
}
