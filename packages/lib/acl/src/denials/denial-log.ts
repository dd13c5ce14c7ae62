import { BoundedMap } from '@tribune/platform';
import { localName, qualifyLike } from '@tribune/tenancy';
import { NO_LACKS, type Lack } from './lack';

const TOKENS_MAX = 256;
/** Each token has room of its own, so one that fails all the time displaces nothing of the others. */
export const LACKS_PER_TOKEN_MAX = 32;
/** A longer name is kept as a prefix. */
const NAME_LENGTH_MAX = 256;

export interface Denial {
  readonly token: string;
  readonly lack: Lack;
  readonly atMs: number;
}

/** The times, by the lack as JSON. That is a copy, whereas a name can be a slice that keeps a whole request in memory. */
type Times = BoundedMap<string, number>;

interface OfToken {
  readonly refused: Times;
  /** Two lists can hide enough to displace all refusals, so these are kept apart. */
  readonly filtered: Times;
  /** When each list was noted. A cached response brings the same one each time. */
  readonly lists: WeakMap<readonly Lack[], number>;
}

/** The permissions that tokens have lacked most recently. */
export class DenialLog {
  private readonly tokens = new BoundedMap<string, OfToken>({ sizeMax: TOKENS_MAX });

  /** @param precisionMs a lack that repeats within this time is not noted again */
  constructor(private readonly precisionMs: number) {}

  /** Returns the lacks that it has noted. */
  note(token: string, lacks: readonly Lack[], nowMs: number): readonly Lack[] {
    if (lacks.length === 0) return NO_LACKS;
    const own = this.tokens.use(token) ?? this.add(token);
    if (this.isRecent(own.lists.get(lacks), nowMs)) return NO_LACKS;
    if (lacks[0]!.isFiltered) own.lists.set(lacks, nowMs);
    return lacks.map(shortened).filter((lack) => {
      const [times, key] = [lack.isFiltered ? own.filtered : own.refused, JSON.stringify(lack)];
      if (this.isRecent(times.use(key), nowMs)) return false;
      times.set(key, nowMs);
      return true;
    });
  }

  all(): readonly Denial[] {
    return [...this.tokens].flatMap(([token, { refused, filtered }]) =>
      [...refused, ...filtered].map(([key, atMs]) => ({ token, lack: JSON.parse(key) as Lack, atMs })),
    );
  }

  private add(token: string): OfToken {
    const times = (): Times => new BoundedMap({ sizeMax: LACKS_PER_TOKEN_MAX });
    const own: OfToken = { refused: times(), filtered: times(), lists: new WeakMap() };
    this.tokens.set(token, own);
    return own;
  }

  private isRecent(atMs: number | undefined, nowMs: number): boolean {
    return atMs !== undefined && Math.abs(nowMs - atMs) < this.precisionMs;
  }
}

const isLong = ({ name }: Lack): boolean => localName(name).length > NAME_LENGTH_MAX;

function shortened(lack: Lack): Lack {
  if (!isLong(lack)) return lack;
  const start = localName(lack.name).slice(0, NAME_LENGTH_MAX);
  return { ...lack, name: qualifyLike(lack.name, start.isWellFormed() ? start : start.slice(0, -1)), isPrefix: true };
}
