import { ACL_KINDS, SERVER_TOKEN_SETTING, serverTokenCommand, tokenOf } from '@tribune/acl';
import { ACL_CONFIRMATION, REPLICATION_STATUS } from '@tribune/model';
import { messageOf, type Logger, type Random } from '@tribune/platform';
import type { EntryRow, ReadTables, View } from '@tribune/state-store';
import { unscoped } from '@tribune/tenancy';
import type { ServerWrites } from '../server-writes';
import type { RemoteSource } from '../source/remote-source';

/** This entry holds the index of the primary's last bootstrap that the servers' token is newer than. */
const LAST_BOOTSTRAP = { kind: REPLICATION_STATUS, name: unscoped('acl/bootstrap') } as const;
const DESCRIPTION = 'Bootstrap Token (Global Management)';

export const isBootstrapToken = (row: EntryRow | undefined): boolean =>
  row?.kind === ACL_KINDS.token && row.value.includes(DESCRIPTION) && tokenOf(row).Description === DESCRIPTION;

/** Replaces the token of a secondary's servers after the primary's bootstrap was reset, however long ago. */
export class ServerTokenRenewal {
  constructor(
    private readonly primary: Pick<RemoteSource, 'bootstrapIndex'>,
    private readonly ports: {
      readonly view: Pick<View, 'tables'>;
      readonly writes: ServerWrites;
      readonly random: Random;
      readonly logger: Logger;
    },
  ) {}

  /**
   * Call it once the revoked tokens are gone here, because they could read the new one, and before the copies are confirmed. Consul
   * does not tell the index, so it is taken from its `tables`. Never rejects: the next confirmation tries again.
   */
  async follow(tables?: ReadTables): Promise<void> {
    try {
      const index = (await this.primary.bootstrapIndex()) ?? (tables && newestBootstrapIn(tables));
      if (index !== undefined) await this.renewAfter(String(index));
    } catch (error) {
      this.ports.logger.debug("the primary's bootstrap was not compared", { reason: messageOf(error) });
    }
  }

  private async renewAfter(bootstrap: string): Promise<void> {
    const { view, writes, random, logger } = this.ports;
    const { entries, settings } = view.tables;
    const last = entries.get(LAST_BOOTSTRAP.kind, LAST_BOOTSTRAP.name);
    if (last?.value === bootstrap) return;
    // A secondary that meets its primary for the first time has missed no reset.
    if (last ?? entries.get(ACL_CONFIRMATION.kind, ACL_CONFIRMATION.name)) {
      const command = serverTokenCommand(random.uuid(), settings.get(SERVER_TOKEN_SETTING)?.modifyIndex);
      if (!(await writes.ask(command))) return;
      logger.info("the servers' own token was replaced");
    }
    await writes.ask({ type: 'entry-set', ...LAST_BOOTSTRAP, value: bootstrap });
  }
}

const newestBootstrapIn = ({ entries }: ReadTables): number =>
  entries
    .ofKind(ACL_KINDS.token)
    .filter(isBootstrapToken)
    .reduce((newest, { createIndex }) => Math.max(newest, createIndex), 0);
