import { join } from 'node:path';
import { serverSecret, type LocalAccessControl } from '@tribune/acl';
import { Journal, journalDefaults, LevelDatabase, type OtherServer } from '@tribune/journal';
import { HISTORY_PURGE } from '@tribune/model';
import { sleep, type Clock } from '@tribune/platform';
import { connectJournal, connectState, unavailable } from '@tribune/protocol';
import { hasOtherTenants, tenantHistory, type View } from '@tribune/state-store';
import type { RaftServerCollaborators, RaftServerOptions } from './options';

/** Then the client asks another server. */
const BEHIND_MS = 3_000;

export interface ServerJournalParts {
  readonly options: RaftServerOptions;
  readonly collaborators: RaftServerCollaborators;
  readonly access: LocalAccessControl;
  readonly view: View;
  /** Known when the journal starts. */
  readonly dataDir: () => string;
  /** `host:port` of the other servers. */
  readonly others: () => readonly string[];
}

/** The journal of this server, beside its Raft log. */
export function serverJournal({ options, collaborators, access, view, dataDir, others }: ServerJournalParts): Journal {
  const { clock, logger, metrics } = collaborators;
  return new Journal(options.journal ?? journalDefaults, {
    ...{ clock, metrics, access, logger: logger.child('journal') },
    open: (isDamaged) => LevelDatabase.open(join(dataDir(), 'journal'), isDamaged),
    others: () => others().map((address) => otherServer(address, collaborators)),
    purges: () =>
      view.tables.entries.ofKind(HISTORY_PURGE).map((row) => ({ prefix: row.name, throughRevision: row.modifyIndex })),
    tenantHistory: (tenant) => tenantHistory(view.tables, tenant),
    isShared: () => hasOtherTenants(view.tables.entries),
    serverToken: () => serverSecret(view.tables) ?? '',
  });
}

/** A client that knows this revision from another server must not miss changes that are not applied here yet. */
export async function waitUntilApplied(revision: number, view: View, clock: Clock): Promise<void> {
  const reached = view.atLeast(revision);
  if (!reached) return;
  const isReached = await Promise.race([reached.then(() => true), sleep(clock, BEHIND_MS).then(() => false)]);
  if (!isReached) throw unavailable(`this server has not reached revision ${revision} yet`);
}

function otherServer(address: string, ports: RaftServerCollaborators): OtherServer {
  const servers = (): readonly string[] => [address];
  const state = connectState({ ...ports, servers, holdMs: 0, forwarded: true });
  const journal = connectJournal({ ...ports, servers });
  return {
    journal,
    applied: async () => (await state.status()).appliedIndex,
    close() {
      state.close();
      journal.close();
    },
  };
}
