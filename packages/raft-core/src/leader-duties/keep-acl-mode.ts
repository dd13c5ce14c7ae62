import {
  ACL_MODE_LEVEL,
  ACL_MODE_SETTING,
  ACL_MODES,
  isWeakerMode,
  type AclMode,
  type StoredAclMode,
} from '@tribune/model';
import type { Timer } from '@tribune/platform';
import { storedAclMode } from '../server/acl-mode/server-modes';
import type { ClusterLevel } from '../server/cluster-level';
import type { Duty, DutyCollaborators } from './duty';

/** While the servers' modes differ, they are asked this often. */
const REVIEW_MS = 2_000;

export interface AclModeCollaborators extends DutyCollaborators {
  readonly level: Pick<ClusterLevel, 'reached'>;
  /** Resolves with the mode of each other server in the Raft configuration, which is undefined for one that does not answer. */
  readonly otherModes: () => Promise<readonly (AclMode | undefined)[]>;
  /** Is told the stored mode, which a restore or an operator can make stronger than that of this server. */
  readonly meet: (mode: AclMode) => void;
}

/** Returns what the cluster should store while its servers enforce these modes, or undefined if the setting stays. */
export function nextAclMode(stored: StoredAclMode | undefined, modes: readonly AclMode[]): StoredAclMode | undefined {
  const weakest = ACL_MODES.find((mode) => modes.includes(mode))!;
  // A first mode below that of some servers would admit the one that has refused to join them.
  if (!stored) return modes.every((mode) => mode === weakest) ? { Mode: weakest } : undefined;
  if (stored.WeakenedFrom) return isWeakerMode(weakest, stored.WeakenedFrom) ? { Mode: stored.Mode } : undefined;
  return isWeakerMode(stored.Mode, weakest) ? { Mode: weakest } : undefined;
}

/** Stores the ACL mode that all servers enforce. It never weakens the stored one. */
export class KeepAclMode implements Duty {
  readonly name = 'keep-acl-mode';
  private unfollow: (() => void) | undefined;
  private timer: Timer | undefined;

  constructor(
    private readonly own: AclMode,
    private readonly duty: AclModeCollaborators,
  ) {}

  begin(): void {
    this.unfollow = this.duty.view.follow(
      (_revision, deltas) => {
        if (deltas.some(({ table }) => table === 'settings')) this.reviewIn(0);
      },
      ['settings'],
    );
    this.reviewIn(0);
  }

  end(): void {
    this.unfollow?.();
    this.timer?.cancel();
    this.timer = undefined;
  }

  private reviewIn(delayMs: number): void {
    const { view, clock, level, meet } = this.duty;
    const stored = storedAclMode(view.tables);
    if (stored) meet(stored.Mode);
    this.timer?.cancel();
    const mayChange = !stored || stored.WeakenedFrom !== undefined || isWeakerMode(stored.Mode, this.own);
    const timer = mayChange
      ? clock.setTimer(delayMs, () => level.reached >= ACL_MODE_LEVEL && void this.review(() => this.timer === timer))
      : undefined;
    this.timer = timer;
  }

  private async review(isCurrent: () => boolean): Promise<void> {
    const { view, otherModes, propose, logger } = this.duty;
    const modes = [this.own, ...(await otherModes())];
    const next = modes.every((mode) => mode !== undefined) && nextAclMode(storedAclMode(view.tables), modes);
    if (next && isCurrent()) {
      const cas = view.tables.settings.get(ACL_MODE_SETTING)?.modifyIndex ?? 0;
      const command = { type: 'setting', name: ACL_MODE_SETTING, value: JSON.stringify(next), cas } as const;
      const result = await propose(command, 'all servers enforce this ACL mode');
      if (result.kind === 'applied') logger.info('the cluster has stored its ACL mode', { mode: next.Mode });
    }
    if (isCurrent()) this.reviewIn(REVIEW_MS);
  }
}
