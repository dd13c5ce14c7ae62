import type { Grant } from '@tribune/acl';
import { BoundedMap, declareSize, type Clock } from '@tribune/platform';
import type { Author, Origin } from '@tribune/protocol';
import { stampCommand } from '@tribune/state-store';

/** On whose behalf a command is written. */
export interface Proponent {
  /** The secret of the access token; undefined for the leader's own commands, which need none. */
  readonly token: string | undefined;
  readonly origin: Origin;
}

export interface StampsCollaborators {
  readonly clock: Clock;
  /** What a token may do; undefined if it has just expired. */
  readonly grantOf: (token: string) => Grant | undefined;
  /** The time of the newest entry that was applied here, from any leader. */
  readonly appliedMs: () => number;
}

const AUTHORS_MAX = declareSize({ name: 'raft-core.cachedAuthors', default: 4_096, min: 1 });
/** This bounds the descriptions of their tokens together. */
const DESCRIPTION_BYTES_MAX = 4 << 20;
/** Differences between the clocks of servers, and small corrections. Larger ones are most likely repairs of a wrong clock. */
const BACK_MAX_MS = 60_000;

/** Adds to commands who wants them, when, and why. Only the leader does this, so that all entries have the time of one clock. */
export class Stamps {
  private readonly authors = new BoundedMap<string, Author>({ sizeMax: AUTHORS_MAX, weightMax: DESCRIPTION_BYTES_MAX });
  /** Most often the next one is the same. */
  private last: Author | undefined;
  private readonly leader: Author;
  private lastMs = 0;

  constructor(
    node: string,
    private readonly collaborators: StampsCollaborators,
  ) {
    this.leader = { accessor: '', description: '', node, address: '' };
  }

  add(command: Uint8Array, { token, origin }: Proponent): Uint8Array {
    const author = token === undefined ? this.leader : this.authorOf(token, origin);
    return stampCommand(command, { timeMs: this.nextMs(), author, message: origin.message });
  }

  /** A later entry has no earlier time, unless the clock was wrong by more than a minute. */
  private nextMs(): number {
    const nowMs = this.collaborators.clock.wallMs();
    const newestMs = Math.max(this.lastMs, this.collaborators.appliedMs());
    const isSlightlyBack = nowMs < newestMs && nowMs >= newestMs - BACK_MAX_MS;
    return (this.lastMs = isSlightlyBack ? newestMs : nowMs);
  }

  /** The same object for the same token and client, as it is encoded once. */
  private authorOf(token: string, origin: Origin): Author {
    const { node, address } = origin;
    const grant = this.collaborators.grantOf(token);
    grant?.usedFrom?.(origin);
    const { accessor = '', description = '' } = grant ?? {};
    const { last } = this;
    const isSame = last?.accessor === accessor && last.address === address && last.node === node;
    if (isSame && last.description === description) return last;
    return (this.last = this.known({ accessor, description, node, address }));
  }

  /** It keeps no grant, which would keep the former rules of its policies in memory. */
  private known(author: Author): Author {
    const name = `${author.accessor}\n${author.node}\n${author.address}`;
    const before = this.authors.get(name);
    if (before?.description === author.description) return before;
    this.authors.set(name, author, author.description.length);
    return author;
  }
}
