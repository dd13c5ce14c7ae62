import { ACL_KINDS } from '@tribune/acl';
import { PRIMARY_STATUS } from '@tribune/model';
import { latestEntryIndex, type ReadTables } from '@tribune/state-store';
import type { ReplicationStatus } from '../status-record';
import { REPLICATED_CONFIG } from './correction';

/** The name of the status about the primary datacenter. */
export const FROM_PRIMARY: string = PRIMARY_STATUS.name;

/** The last changes of the primary that are here: its own indexes. */
export interface PrimaryStatus extends ReplicationStatus {
  readonly policies: number;
  readonly roles: number;
  readonly tokens: number;
  readonly configEntries: number;
}

export const nothingFrom = (source: string): PrimaryStatus => ({
  source,
  policies: 0,
  roles: 0,
  tokens: 0,
  configEntries: 0,
});

export const indexesOf = (primary: ReadTables): Omit<PrimaryStatus, keyof ReplicationStatus> => ({
  policies: latestEntryIndex(primary, [ACL_KINDS.policy]),
  roles: latestEntryIndex(primary, [ACL_KINDS.role]),
  tokens: latestEntryIndex(primary, [ACL_KINDS.token]),
  configEntries: latestEntryIndex(primary, REPLICATED_CONFIG),
});
