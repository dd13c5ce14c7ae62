import { overrideName, type Override } from '@tribune/model';
import { overridesOn, type Command, type ReadTables } from '@tribune/state-store';
import { NO_NAME, type StoredName } from '@tribune/tenancy';
import type { LocalState } from '../local/local-state';
import type { Recoveries } from '../local/recoveries';

/**
 * What was removed at a server, so that anti-entropy does not bring it back. A registration ends a removal that was
 * there before: `registered` has those that are newer than the last sync.
 */
export class Removals {
  private readonly overrides: ReadonlyMap<StoredName, Override>;

  constructor(
    private readonly tables: ReadTables,
    private readonly node: StoredName,
    private readonly registered: ReadonlySet<string>,
    private readonly recoveries: Pick<Recoveries, 'hasRecovered'>,
  ) {
    this.overrides = overridesOn(tables, node);
  }

  /** The node itself, with everything on it. */
  get ofNode(): boolean {
    return this.overrides.get(NO_NAME)?.removed === true && this.registered.size === 0;
  }

  has(serviceId: StoredName): boolean {
    if (serviceId === '' || this.overrides.size === 0 || this.registered.has(serviceId)) return false;
    return this.overrides.get(overrideName(serviceId))?.removed === true && !this.recoveries.hasRecovered(serviceId);
  }

  /** Ends what was set for instances that are neither here nor in the catalog any more. */
  leftovers(local: LocalState): Command[] {
    if (this.overrides.size === 0) return [];
    const known = new Set(local.services().map(({ id }) => overrideName(id)));
    const { node, tables } = this;
    return [...this.overrides.keys()]
      .filter((name) => name !== '' && !known.has(name) && !tables.services.get(node, name))
      .map((serviceId) => ({ type: 'deregister', node, serviceId }) as const);
  }
}
