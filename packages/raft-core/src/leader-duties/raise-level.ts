import { ENFORCED_LEVEL, LEVEL, LEVEL_MARKS, LEVEL_SETTING, RELEASED_LEVEL, type LevelMark } from '@tribune/model';
import { keepQuotaVersions, type Command, type StateMachine } from '@tribune/state-store';
import { unscoped } from '@tribune/tenancy';
import { hasMark, storedLevel, type ClusterLevel } from '../server/cluster-level';
import type { DutyCollaborators } from './duty';
import { RetriedDuty } from './retried-duty';

type Machine = Pick<StateMachine, 'enforcedLevel' | 'view'>;

/** Stores the level that all servers have, until it is the level of this build. */
export class RaiseLevel extends RetriedDuty {
  readonly name = 'raise-level';

  constructor(
    private readonly level: Pick<ClusterLevel, 'current'>,
    private readonly machine: Machine,
    duty: DutyCollaborators,
  ) {
    super(duty);
  }

  protected async attempt(isOver: () => boolean): Promise<string | undefined> {
    const { propose, logger } = this.duty;
    const isStored = reachedLevel(this.machine) >= LEVEL;
    const level = this.level.current;
    for (const command of isStored ? [] : commandsFor(level, this.machine)) {
      if (isOver()) return undefined;
      const result = await propose(command);
      if (result.kind !== 'applied') return result.reason;
    }
    if (level < LEVEL)
      return isStored
        ? undefined
        : 'not all servers are known to be of this version, or max_cluster_level holds the level';
    // Every new leader logs this, because an upgrade that adds no commands leaves no other trace.
    logger.info('all servers support the commands of this version', { clusterLevel: level });
    return undefined;
  }
}

/** A restored backup can name a level that this cluster has never enforced. */
const reachedLevel = ({ view, enforcedLevel }: Machine): number =>
  Math.min(storedLevel(view.tables), Math.max(enforcedLevel, ENFORCED_LEVEL - 1));

/** The number comes last, so that a cluster that has it also has all marks. */
function commandsFor(level: number, machine: Machine): readonly Command[] {
  const marks = LEVEL_MARKS.filter((mark) => mark.level <= level && !hasMark(machine.view.tables, mark));
  const hasNumber = level > Math.max(RELEASED_LEVEL, reachedLevel(machine));
  return [
    ...marks.map(commandOf),
    ...(hasNumber ? [...keepQuotaVersions(machine.view.tables), numberCommand(level)] : []),
  ];
}

const numberCommand = (level: number): Command =>
  level >= ENFORCED_LEVEL
    ? { type: 'cluster-level', level }
    : { type: 'setting', name: unscoped(LEVEL_SETTING), value: String(level) };

const commandOf = ({ kind, name, value }: LevelMark): Command =>
  kind === undefined ? { type: 'setting', name, value } : { type: 'entry-set', kind, name, value, cas: 0 };
