import { COMPRESSION_LEVEL, LEVEL_MARKS, LEVEL_SETTING, RELEASED_LEVEL, type LevelMark } from '@tribune/model';
import type { ReadTables, View } from '@tribune/state-store';
import type { LanMembers } from './lan-members';

/** Answers "do all servers know this?" with one number. The levels are listed in `model/src/cluster-level.ts`. */
export class ClusterLevel {
  constructor(
    private readonly view: View,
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
    const stored = storedLevel(this.view.tables);
    if (stored >= members.lowestLevel) return members.lowestLevel;
    return this.peers().every((id) => members.serverById(id)) ? members.lowestLevel : stored;
  }

  /** Whether newer tables would give the same level. */
  get isCertain(): boolean {
    return this.current === this.members.lowestLevel;
  }
}

/** The level that all servers once had. */
export function storedLevel(tables: ReadTables): number {
  const setting = tables.settings.get(LEVEL_SETTING);
  if (setting) return Number(setting.value);
  const missing = LEVEL_MARKS.find((mark) => !hasMark(tables, mark));
  return missing ? missing.level - 1 : RELEASED_LEVEL;
}

/** Whether no server can be rolled back to a release that does not read compressed values. */
export const mayCompress = ({ tables }: View): boolean => storedLevel(tables) >= COMPRESSION_LEVEL;

export const hasMark = ({ entries, settings }: ReadTables, { kind, name }: LevelMark): boolean =>
  (kind === undefined ? settings.get(name) : entries.get(kind, name)) !== undefined;
