import { LEVEL, LEVEL_MARKS, LEVEL_SETTING, RELEASED_LEVEL, type LevelMark } from '@tribune/model';
import type { Command, ReadTables } from '@tribune/state-store';
import { unscoped } from '@tribune/tenancy';
import { hasMark, storedLevel, type ClusterLevel } from '../server/cluster-level';
import type { DutyCollaborators } from './duty';
import { RetriedDuty } from './retried-duty';

/** Stores the level that all servers have, until it is the level of this build. */
export class RaiseLevel extends RetriedDuty {
  readonly name = 'raise-level';

  constructor(
    private readonly level: Pick<ClusterLevel, 'current'>,
    duty: DutyCollaborators,
  ) {
    super(duty);
  }

  protected async attempt(isOver: () => boolean): Promise<string | undefined> {
    const { view, propose, logger } = this.duty;
    const isStored = storedLevel(view.tables) >= LEVEL;
    const level = this.level.current;
    for (const command of isStored ? [] : commandsFor(level, view.tables)) {
      if (isOver()) return undefined;
      const result = await propose(command);
      if (result.kind !== 'applied') return result.reason;
    }
    if (level < LEVEL) return isStored ? undefined : 'not all servers are known to be of this version';
    // Every new leader logs this, because an upgrade that adds no commands leaves no other trace.
    logger.info('all servers support the commands of this version', { clusterLevel: level });
    return undefined;
  }
}

/** The number comes last, so that a cluster that has it also has all marks. */
function commandsFor(level: number, tables: ReadTables): readonly Command[] {
  const marks = LEVEL_MARKS.filter((mark) => mark.level <= level && !hasMark(tables, mark));
  const hasNumber = level > Math.max(RELEASED_LEVEL, storedLevel(tables));
  return [...marks, ...(hasNumber ? [{ level, name: unscoped(LEVEL_SETTING), value: String(level) }] : [])].map(
    commandOf,
  );
}

const commandOf = ({ kind, name, value }: LevelMark): Command =>
  kind === undefined ? { type: 'setting', name, value } : { type: 'entry-set', kind, name, value, cas: 0 };
