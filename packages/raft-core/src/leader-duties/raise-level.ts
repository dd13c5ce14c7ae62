import { LEVEL, LEVEL_MARKS } from '@tribune/model';
import { keepQuotaVersions, type Command, type ReadTables } from '@tribune/state-store';
import type { ClusterLevel } from '../server/cluster-level';
import type { DutyCollaborators } from './duty';
import { RetriedDuty } from './retried-duty';

/** Stores the level that all servers have, until it is the level of this build. This also migrates stored data of a lower level. */
export class RaiseLevel extends RetriedDuty {
  readonly name = 'raise-level';

  constructor(
    private readonly level: Pick<ClusterLevel, 'current' | 'reached' | 'attempts'>,
    duty: DutyCollaborators,
  ) {
    super(duty);
  }

  override end(): void {
    super.end();
    this.level.attempts.notify();
  }

  protected async attempt(isOver: () => boolean): Promise<string | undefined> {
    const { propose, logger, view } = this.duty;
    const { current, reached } = this.level;
    for (const command of current > reached ? commandsFor(current, view.tables) : []) {
      if (isOver()) return undefined;
      const result = await propose(command);
      if (result.kind !== 'applied') return result.reason;
    }
    this.level.attempts.notify();
    if (current < LEVEL)
      return reached >= LEVEL
        ? undefined
        : 'not all servers are known to be of this version, or max_cluster_level holds the level';
    // Every new leader logs this, because an upgrade that adds no commands leaves no other trace.
    logger.info('all servers support the commands of this version', { clusterLevel: current });
    return undefined;
  }
}

/** The number comes last, so that a cluster that has it also has all marks. */
function commandsFor(level: number, tables: ReadTables): readonly Command[] {
  const marks = LEVEL_MARKS.filter(({ kind, name }) => !tables.entries.get(kind, name));
  return [
    ...marks.map((mark) => ({ type: 'entry-set', ...mark, value: '{}', cas: 0 }) as const),
    ...keepQuotaVersions(tables),
    { type: 'cluster-level', level },
  ];
}
