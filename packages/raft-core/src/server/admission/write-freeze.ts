import { areWritesFrozen, WRITE_FREEZE, WRITE_FREEZE_LEVEL } from '@tribune/model';
import type { ProposeResult } from '@tribune/protocol';
import type { ReadTables, SettingCommand } from '@tribune/state-store';
import { storedLevel } from '../cluster-level';
import { refused, type Write } from './write';

const FROZEN = refused('writes are frozen for a rollback to Consul: "tribune migrate freeze -undo" ends that', true);
const LEVEL_TOO_LOW = refused(
  `writes can be frozen from cluster level ${WRITE_FREEZE_LEVEL} on: upgrade all servers, and remove max_cluster_level`,
  false,
);

/** The leader's own writes go on, because nobody is told of them, and Consul's leader would make them again. */
export function freezeRefusal(write: Write, tables: ReadTables): ProposeResult | undefined {
  if (write.kind === 'setting' && (write.command as SettingCommand).name === WRITE_FREEZE)
    return storedLevel(tables) < WRITE_FREEZE_LEVEL ? LEVEL_TOO_LOW : undefined;
  return write.source !== 'leader' && areWritesFrozen(tables) ? FROZEN : undefined;
}
