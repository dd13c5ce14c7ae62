import { KEPT_ACCESS_LEVEL, LEVEL_SETTING, OLDEST_PEER } from '@tribune/model';
import { Changes } from '@tribune/platform';
import type { ReadTables, StateMachine } from '@tribune/state-store';
import type { LanMembers } from './lan-members';

/** Answers "do all servers know this?" with one number. The levels are listed in `model/src/cluster-level.ts`. */
export class ClusterLevel {
  /** The leader notifies this when it has raised the level, and when it stops leading. */
  readonly attempts = new Changes();

  constructor(
    private readonly machine: Pick<StateMachine, 'enforcedLevel' | 'view' | 'isRestoringOwnBackup'>,
    private readonly members: Pick<LanMembers, 'lowestLevel' | 'serverById'>,
    /** The ids of the servers in the Raft configuration. */
    private readonly peers: () => readonly string[],
  ) {}

  /**
   * The level that every server has. Gossip alone cannot tell: servers that restart while an older one is down do not know that
   * one. So the stored level applies until gossip knows every server of the configuration.
   */
  get current(): number {
    const { members } = this;
    const known = Math.max(this.reached, OLDEST_PEER.level);
    if (known >= members.lowestLevel) return members.lowestLevel;
    return this.peers().every((id) => members.serverById(id)) ? members.lowestLevel : known;
  }

  /** The level of the state. A restored backup can name a lower one than the cluster has enforced, or a higher one. */
  get reached(): number {
    return Math.min(storedLevel(this.machine.view.tables), this.machine.enforcedLevel);
  }

  /** Whether the end of the unfinished restore would bring back this cluster's former sessions and tokens. */
  get isTooLowForRestore(): boolean {
    return this.machine.enforcedLevel < KEPT_ACCESS_LEVEL && this.machine.isRestoringOwnBackup;
  }

  /** While the state is below the level of the oldest peer, this resolves when it is worth asking again. */
  raising(): Promise<void> | undefined {
    if (this.reached >= OLDEST_PEER.level) return undefined;
    return new Promise((resolve) => {
      const unfollow = this.attempts.follow(() => resolve(unfollow()));
    });
  }
}

/** The level that all servers once had, or 0 if the state has none as a number. */
export const storedLevel = ({ settings }: ReadTables): number => Number(settings.get(LEVEL_SETTING)?.value ?? 0);
