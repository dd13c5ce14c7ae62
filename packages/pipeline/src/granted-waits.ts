import { changesAccess, type AccessControl, type Grant } from '@tribune/acl';
import { STAGED_KEY } from '@tribune/model';
import { coversKey, type Delta, type View } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';

interface Wait {
  readonly grant: Grant;
  /** What the keys begin with that are waited for. */
  readonly keys: readonly StoredName[];
  readonly end: (hasOtherValues: boolean) => void;
}

const NOTHING = (): void => undefined;
const NONE: readonly StoredName[] = [];

/**
 * Blocking queries and streams with a token: they end at once when the token or its policies change, and those about keys also when
 * some clients get other values.
 */
export class GrantedWaits {
  private readonly waits = new Set<Wait>();
  private readonly changedKeys = new Set<StoredName>();
  private isScheduled = false;

  constructor(
    view: View,
    private readonly access: AccessControl,
  ) {
    view.follow((_revision, deltas) => this.observe(deltas), ['entries']);
  }

  /** The returned function forgets the wait. */
  add(grant: Grant, end: Wait['end'], keys = NONE): () => void {
    if (!this.access.isEnabled && keys.length === 0) return NOTHING;
    const wait = { grant, keys, end };
    this.waits.add(wait);
    return () => this.waits.delete(wait);
  }

  /** Ends the waits that applied changes concern. A stream calls it before it sends, because that may precede the next turn. */
  endOutdated(): void {
    if (!this.isScheduled) return;
    this.isScheduled = false;
    const changed = [...this.changedKeys];
    this.changedKeys.clear();
    const sees = ({ keys }: Wait): boolean => keys.some((start) => changed.some((key) => coversKey(start, key)));
    for (const wait of this.waits) {
      const hasOtherValues = sees(wait);
      if (hasOtherValues || !wait.grant.isCurrent) wait.end(hasOtherValues);
    }
  }

  private observe(deltas: readonly Delta[]): void {
    if (this.waits.size === 0) return;
    let isChanged = false;
    for (const delta of deltas) {
      if (delta.table === 'entries' && delta.row.kind === STAGED_KEY) this.changedKeys.add(delta.row.name);
      else if (!changesAccess(delta)) continue;
      isChanged = true;
    }
    if (isChanged) this.schedule();
  }

  /** Later: the caller is the state machine, which is applying a batch. */
  private schedule(): void {
    if (this.isScheduled) return;
    this.isScheduled = true;
    setImmediate(() => this.endOutdated());
  }
}
