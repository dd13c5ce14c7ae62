import type { Topic } from '@tribune/protocol';
import { NO_NAME } from '@tribune/tenancy';
import type { ReadTables } from '../tables/tables';
import { isKeyUnder } from '../tenancy/stored-names';
import type { Delta, TombstoneRow } from './delta';
import { ServiceMembership } from './service-membership';
import { isIndexOf, isRowOf } from './topics';

/**
 * Selects the deltas of each batch for subscribers of one topic, so that their rows stay equal to {@link
 * topicSnapshot}. Index rows are sent together with the rows that changed them. So a subscriber's table indexes are
 * never below a change that concerns it.
 *
 * It needs every batch, in order, with the tables directly after the batch.
 */
export class TopicFilter {
  private readonly membership: ServiceMembership | undefined;

  /** @param tables at the revision before the first batch */
  constructor(
    private readonly topic: Topic,
    tables: ReadTables,
  ) {
    if (topic.kind === 'service') this.membership = new ServiceMembership(topic.service, tables);
  }

  next(tables: ReadTables, deltas: readonly Delta[]): readonly Delta[] {
    if (this.topic.kind === 'all') return deltas;
    const rows = this.rowsOf(tables, deltas);
    if (rows.length === 0) return rows;
    for (const delta of deltas) {
      if (delta.table === 'indexes' && this.hasIndex(delta.row.name)) rows.push(delta);
    }
    return rows;
  }

  private hasIndex(name: string): boolean {
    return isIndexOf(this.topic, name) || this.membership?.gateways.hasIndex(name) === true;
  }

  private rowsOf(tables: ReadTables, deltas: readonly Delta[]): Delta[] {
    const { topic } = this;
    if (topic.kind === 'service') return this.membership!.next(tables, deltas);
    const isOwn = ({ row }: Delta): boolean =>
      topic.kind !== 'kvPrefix' || topic.prefix !== '' || isKeyUnder(tables, NO_NAME, (row as TombstoneRow).key);
    return deltas.filter((delta) => isRowOf(topic, delta) && isOwn(delta));
  }
}
