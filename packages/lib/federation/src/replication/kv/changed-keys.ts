import type { KvEntry } from '@tribune/model';
import type { View } from '@tribune/state-store';
import { inDefaultTenant } from '@tribune/tenancy';
import { ChangedRows } from '../changed-rows';
import { nameIn, type ReplicationRule } from './rule';

type KeyView = Pick<View, 'tables' | 'follow'>;

/** The keys of a rule that have changed on one of both sides: their names behind the prefixes. */
export class ChangedKeys extends ChangedRows<string> {
  constructor(
    private readonly rule: ReplicationRule,
    source: KeyView,
    destination: KeyView,
  ) {
    super();
    const sides = [
      [source, rule.prefix],
      [destination, rule.destination],
    ] as const;
    // A key that one side has lost is found on the other.
    const takeAll = (): void => {
      for (const [view, prefix] of sides) view.tables.kv.eachWithPrefix(inDefaultTenant(prefix), this.taker(prefix));
    };
    takeAll();
    for (const [view, prefix] of sides) this.follow(view, 'kv', this.taker(prefix), { prefix, takeAll });
  }

  private taker(prefix: string): (row: KvEntry) => void {
    return ({ key }) => {
      const name = nameIn(key, prefix, this.rule);
      if (name !== undefined) this.add(name, name);
    };
  }
}
