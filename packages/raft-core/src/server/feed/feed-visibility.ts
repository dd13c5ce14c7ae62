import { hasHadPermissions, may, toWrite, visibleDeltas, visibleRows, type Grant } from '@tribune/acl';
import type { Delta } from '@tribune/state-store';

/** What the token of a feed may read. */
export class FeedVisibility {
  private grant: Grant;

  /** @param resolve throws when the token does not exist any more */
  constructor(
    readonly secret: string,
    private readonly resolve: () => Grant,
  ) {
    this.grant = resolve();
  }

  /** Whether the permissions are others than at the last call: the rows that were sent are wrong now. */
  hasChanged(): boolean {
    if (this.grant.isCurrent) return false;
    const { id } = this.grant.authorizer;
    this.grant = this.resolve();
    return this.grant.authorizer.id !== id;
  }

  /** Whether the token may get the changes after this revision, which have the past values of keys. */
  mayContinueFrom(revision: number): boolean {
    return this.includesAll || hasHadPermissions(this.grant, revision);
  }

  /** Equal for equal permissions. */
  get id(): string {
    return this.grant.authorizer.id;
  }

  /** Undefined if the token may read all deltas: then they are encoded once for all such feeds. */
  get select(): ((deltas: readonly Delta[]) => readonly Delta[]) | undefined {
    return this.includesAll ? undefined : this.visible;
  }

  rows(rows: Uint8Array): Uint8Array {
    return this.includesAll ? rows : visibleRows(this.grant.authorizer, rows);
  }

  private readonly visible = (deltas: readonly Delta[]): readonly Delta[] =>
    visibleDeltas(this.grant.authorizer, deltas);

  /** Who may take a backup may read everything, tokens included. */
  private get includesAll(): boolean {
    const { authorizer } = this.grant;
    return authorizer.isUnlimited || may(authorizer, toWrite.acl());
  }
}
