import { lowerCased, type StoredName } from '@tribune/tenancy';
import { changesEntry, isDefaultsOf, mayLeadTo, possibleGateways } from '../queries/linked-gateways';
import { serviceIndexName } from '../tables/indexes';
import type { ReadTables } from '../tables/tables';
import type { Delta, EntryRow } from './delta';

/** The terminating gateways that may lead to a service: its subscribers get their entries, indexes and instances. */
export class GatewayMembership {
  /** In lower case. */
  private names: readonly StoredName[];

  constructor(
    private readonly service: StoredName,
    tables: ReadTables,
  ) {
    this.names = gatewayNames(tables, service);
  }

  get all(): readonly StoredName[] {
    return this.names;
  }

  has(gateway: StoredName): boolean {
    return this.names.length > 0 && this.names.includes(lowerCased(gateway));
  }

  hasIndex(name: string): boolean {
    return this.names.some((gateway) => serviceIndexName(gateway) === name);
  }

  /**
   * Adds what the subscriber gets of this change of an entry to `out`. Returns the gateways that have come or gone.
   *
   * @param tables the state after the whole batch
   */
  onEntry(tables: ReadTables, delta: Extract<Delta, { table: 'entries' }>, out: Delta[]): readonly StoredName[] {
    if (!changesEntry(delta, this.covers)) return [];
    out.push(this.covers(delta.row) ? delta : { table: 'entries', op: 'delete', row: delta.row });
    const before = this.names;
    this.names = gatewayNames(tables, this.service);
    const changed = [
      ...this.names.filter((name) => !before.includes(name)),
      ...before.filter((name) => !this.has(name)),
    ];
    for (const gateway of changed) {
      // The subscriber has the index of its own service in any case.
      if (gateway === this.service) continue;
      const name = serviceIndexName(gateway);
      const row = this.has(gateway) ? tables.indexes.find({ name, index: 0 }) : undefined;
      out.push({ table: 'indexes', op: row ? 'put' : 'delete', row: row ?? { name, index: 0 } } as Delta);
    }
    return changed;
  }

  private readonly covers = (row: EntryRow): boolean => mayLeadTo(row, this.service) || isDefaultsOf(row, this.service);
}

const gatewayNames = (tables: ReadTables, service: StoredName): readonly StoredName[] =>
  possibleGateways(tables, service).map(({ name }) => lowerCased(name));
