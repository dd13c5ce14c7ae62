import { Controller, Inject } from '@nestjs/common';
import { serverSecret, toWrite } from '@tribune/acl';
import { PrimaryDatacenter } from '@tribune/federation';
import { quoteGo } from '@tribune/http-api';
import { NAMESPACE, namespaceEntryName, type Namespace } from '@tribune/model';
import { HttpError } from '@tribune/platform/http-error';
import { Fence, succeeded, Writes, type AppliedOutcome } from '@tribune/replica';
import { namespaceOf, type Command, type View } from '@tribune/state-store';
import type { Tenant } from '@tribune/tenancy';
import type { Call } from '../../call';
import { json, type Reply } from '../../reply';
import { Serves } from '../../route';
import { VIEW } from '../../../wiring/tokens';
import { JournalReads } from '../../../core/history/journal-reads';
import { DeletedNamespace } from './deleted-namespace';
import { Restoration } from './restoration';
import { requestedName } from './tenant-name';
import { TenantWrites } from './tenant-writes';
import { namespaceJson } from './tenant.json';

/** A restore that follows the deletion directly waits this long for its end. */
const DELETION_WAIT_MS = 30_000;

type Write = (command: Command) => Promise<AppliedOutcome>;

/** Undoes the deletion of a namespace. Each datacenter restores its own rows from its own history, the primary one first. */
@Controller()
export class NamespaceRestoreController {
  constructor(
    private readonly journal: JournalReads,
    private readonly fence: Fence,
    private readonly writes: Writes,
    private readonly tenants: TenantWrites,
    private readonly primary: PrimaryDatacenter,
    @Inject(VIEW) private readonly view: View,
  ) {}

  @Serves('PUT /v1/namespace-restore/{name}')
  async restore(call: Call): Promise<Reply> {
    const { view } = this;
    const tenant = { partition: call.tenant.partition, namespace: requestedName(call, 'Namespace') };
    await this.fence.pass();
    await call.caller.require(toWrite.operator());
    await this.tenants.awaitDeletion((tables) => namespaceOf(tables, tenant), DELETION_WAIT_MS);
    if (namespaceOf(view.tables, tenant)?.DeletedAt) throw conflict(tenant, 'its deletion has not ended yet');
    // Only the servers may read the history of a deleted namespace, and write all kinds of its rows.
    const token = serverSecret(view.tables) ?? '';
    const deleted = await DeletedNamespace.find(this.journal, token, tenant, view.revision);
    const write = this.writerFor(call, token);
    // The quota comes back last, because its request rate, or a limit below the usage, would refuse the other writes.
    const { Quota, ...unlimited } = deleted.value;
    await this.recreate(tenant, unlimited, write);
    const rows = new Restoration(view, write);
    await rows.restore(deleted.rows(['session', 'kv', 'service', 'check']));
    // Entries follow the keys, because a rule for keys could forbid writing them.
    await rows.restore(deleted.rows(['config', 'intention', 'acl']));
    const restored = namespaceOf(view.tables, tenant);
    if (Quota && restored && !restored.Quota && this.primary.isHere)
      await write(this.update(tenant, { ...restored, Quota }));
    return json({
      Namespace: namespaceJson(view.tables, tenant),
      Restored: rows.restored,
      NotRestored: rows.notRestored,
    });
  }

  /** A namespace that was restored before keeps its ID. */
  private async recreate(tenant: Tenant, value: Namespace, write: Write): Promise<void> {
    const present = namespaceOf(this.view.tables, tenant);
    if (present && present.ID === value.ID) return;
    if (!present && !this.primary.isHere) throw conflict(tenant, 'restore it in the primary datacenter first');
    if (present || !succeeded(await write(this.update(tenant, value))))
      throw conflict(tenant, 'another namespace has its name now');
  }

  private update(tenant: Tenant, value: Namespace): Command {
    const name = namespaceEntryName(tenant);
    const cas = this.view.tables.entries.get(NAMESPACE, name)?.modifyIndex ?? 0;
    return { type: 'entry-set', kind: NAMESPACE, name, value: JSON.stringify(value), cas };
  }

  private writerFor({ caller }: Call, token: string): Write {
    const origin = { ...caller.origin, message: caller.origin.message || 'its namespace was restored' };
    return async (command) => {
      const { revision, outcome } = await this.writes.commit(command, { token, origin });
      await this.view.atLeast(revision);
      return outcome;
    };
  }
}

const conflict = ({ namespace }: Tenant, why: string): HttpError =>
  new HttpError(409, `Namespace ${quoteGo(namespace)} cannot be restored: ${why}`);
