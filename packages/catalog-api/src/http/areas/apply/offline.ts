/** What the command line needs of directories without a cluster. */
import { randomUUID } from 'node:crypto';
import { initialEntries, namespaceManagementEntry, ownerOf, UNLIMITED_GRANT, type Owned } from '@tribune/acl';
import { printJson } from '@tribune/http-api/exact-json';
import { TENANCY } from '@tribune/model';
import { KV_VALUE_BYTES_MAX } from '@tribune/protocol';
import { encodeCommand, StateMachine, type Command } from '@tribune/state-store';
import { isDefaultTenant, type Tenant } from '@tribune/tenancy';
import { directorySteps, sizeProblemOf, type Directory } from './directory-steps';
import { Draft } from './draft';
import { finished, planOf } from './plan';
import { planJson, type PlanJson } from './plan.json';

export { declaredForm, isBuiltIn, whyNotDeclared } from './declared-form';
export { RECORD_PREFIX } from '@tribune/model';
export { exportId } from './export-id';
export { idProblem, nameProblem } from './identity';
export { isMarked, masked } from './secrets';
export { sizeProblemOf, type Directory, type PlanJson };

/** A new cluster with ACLs and default settings, in memory. */
export class OfflineCluster {
  private readonly machine = new StateMachine();
  private readonly tenant: Tenant;

  /** It has tenants if one of the directories names any, and then every tenant exists. */
  constructor(owner: Owned, directories: readonly Directory[]) {
    this.tenant = ownerOf(owner);
    const builtIn = { managementSecret: '', managementAccessor: '', nowMs: 0, isSecondary: true };
    for (const command of initialEntries(builtIn, this.machine.view.tables)) this.write(command);
    if (!isDefaultTenant(this.tenant) || /"(Namespace|Partition|SamenessGroup)": ?"[^"]/.test(printJson(directories)))
      this.write({ type: 'entry-set', ...TENANCY, value: '{}' });
    if (!isDefaultTenant(this.tenant))
      this.write({ type: 'entry-set', ...namespaceManagementEntry(this.tenant, randomUUID()) });
  }

  /** Plans a directory, and applies it unless it has problems. */
  apply(directory: Directory, prunes: boolean, secrets: readonly string[]): PlanJson {
    const draft = new Draft({
      ...{ tables: this.machine.snapshot().tables, grant: UNLIMITED_GRANT, name: 'offline', tenant: this.tenant },
      ...{ datacenter: 'dc1', primaryDatacenter: 'dc1', hasAcls: true, byDefault: 'default' },
      id: 'offline',
      secrets,
      history: { isEnabled: true, excludedPrefixes: [] },
      keyLimits: { kvMaxValueSize: KV_VALUE_BYTES_MAX, allowsAnyKey: false },
      tenantExists: () => true,
      limitsChanges: false,
      newId: randomUUID,
    });
    const plan = finished(planOf(draft, directorySteps(draft, directory, prunes), []));
    if (plan.batch) this.write(plan.batch);
    return { ...planJson(plan), ID: '' };
  }

  private write(command: Command): void {
    this.machine.apply(this.machine.revision + 1, encodeCommand(command));
  }
}
