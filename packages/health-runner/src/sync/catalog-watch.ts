import type { Clock, Random, Timer } from '@tribune/platform';
import type { Delta, View } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { LocalState } from '../local/local-state';

export interface CatalogWatchCollaborators {
  readonly node: () => { readonly node: StoredName };
  readonly local: LocalState;
  readonly view: View;
  readonly clock: Clock;
  readonly random: Random;
  readonly clusterSize: () => number;
}

const DELAY_MS = 1_000;
/** All agents learn of a restore at once, so their syncs are spread over this time for each of them. */
const SPREAD_MS = 10;
const RETRY_MS = 1_000;

/** Notices that the catalog may differ from the agent's state, although that has not changed. */
export class CatalogWatch {
  private readonly ends: (() => void)[] = [];
  private timer: Timer | undefined;
  private isReplaced = false;
  private isNodeMissing = false;
  private isStopped = false;

  /** @param differs `isReplaced` says that the catalog may be another one, with other revisions and tokens */
  constructor(
    private readonly collaborators: CatalogWatchCollaborators,
    private readonly differs: (isReplaced: boolean) => void,
  ) {
    const { view } = collaborators;
    const follow = (_revision: number, deltas: readonly Delta[], isReplaced = false): void => {
      if (isReplaced) return this.notice(true);
      for (const delta of deltas) if (this.isLoss(delta)) this.notice(false);
    };
    // A replaced state need not be compared with the former one, so no table is named.
    this.ends.push(view.follow(follow, []));
    if (view.followGaps) this.ends.push(view.followGaps(() => this.notice(true)));
    if (view.isPartial) void this.keepSubscribed();
  }

  stop(): void {
    this.isStopped = true;
    this.timer?.cancel();
    for (const end of this.ends) end();
  }

  /** A partial view would drop the node's rows between two syncs. */
  private async keepSubscribed(): Promise<void> {
    const { view, node, clock } = this.collaborators;
    if (this.isStopped) return;
    try {
      await view.withTopics([{ kind: 'node', node: node().node }], () =>
        this.isStopped ? undefined : new Promise<void>((resolve) => void this.ends.push(resolve)),
      );
    } catch {
      clock.setTimer(RETRY_MS, () => void this.keepSubscribed());
    }
  }

  /** A node also disappears when its agent leaves, so its rows count as lost only once the leader has registered it again. */
  private isLoss({ table, op, row }: Delta): boolean {
    if (op === 'put' && !this.isNodeMissing) return false;
    if (table !== 'nodes' && table !== 'services' && table !== 'checks') return false;
    const { local, node, view } = this.collaborators;
    if (row.node.toLowerCase() !== node().node.toLowerCase()) return false;
    this.isNodeMissing = !view.tables.nodes.get(row.node);
    if (this.isNodeMissing) return false;
    if (op === 'put' || table === 'nodes') return true;
    return (table === 'services' ? local.service(row.id) : local.check(row.checkId)) !== undefined;
  }

  private notice(isReplaced: boolean): void {
    const { clock, random, clusterSize } = this.collaborators;
    this.isReplaced ||= isReplaced;
    this.timer ??= clock.setTimer(DELAY_MS + (isReplaced ? SPREAD_MS * clusterSize() * random.next() : 0), () => {
      this.timer = undefined;
      this.differs(this.isReplaced);
      this.isReplaced = false;
    });
  }
}
