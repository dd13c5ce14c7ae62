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

interface Known {
  readonly grant: Grant | undefined;
  readonly author: Author;
}

const AUTHORS_MAX = declareSize({ name: 'raft-core.cachedAuthors', default: 4_096, min: 1 });
/** Differences between the clocks of servers, and small corrections. Larger ones are most likely repairs of a wrong clock. */
const BACK_MAX_MS = 60_000;

/** Adds to commands who wants them, when, and why. Only the leader does this, so that all entries have the time of one clock. */
export class Stamps {
  private readonly authors = new BoundedMap<string, Known>({ sizeMax: AUTHORS_MAX });
  /** Most often the next one is the same. */
  private last: Known | undefined;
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
    const { last } = this;
    if (last && last.grant === grant && last.author.address === address && last.author.node === node)
      return last.author;
    return (this.last = this.known(grant, node, address)).author;
  }

  private known(grant: Grant | undefined, node: string, address: string): Known {
    const accessor = grant?.accessor ?? '';
    const name = `${accessor}\n${node}\n${address}`;
    const before = this.authors.get(name);
    // A token whose description changes gets a new grant.
    if (before && before.grant === grant) return before;
    const known = { grant, author: { accessor, description: grant?.description ?? '', node, address } };
    this.authors.set(name, known);
    return known;
  }
}
