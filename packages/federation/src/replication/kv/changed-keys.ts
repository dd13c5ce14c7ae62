import type { KvEntry } from '@tribune/model';
import type { View } from '@tribune/state-store';
import { inDefaultTenant } from '@tribune/tenancy';
import { ChangedRows } from '../changed-rows';
import { nameIn, type ReplicationRule } from './rule';

type KeyView = Pick<View, 'tables' | 'follow'>;

/** The keys of a rule that have changed on one of both sides: their names behind the prefixes. */
export class ChangedKeys extends ChangedRows<string> {
  constructor(rule: ReplicationRule, source: KeyView, destination: KeyView) {
    super();
    this.watch(source, rule.prefix, rule);
    this.watch(destination, rule.destination, rule);
  }

  private watch(view: KeyView, prefix: string, rule: ReplicationRule): void {
    const take = ({ key }: KvEntry): void => {
      const name = nameIn(key, prefix, rule);
      if (name !== undefined) this.add(name, name);
    };
    view.tables.kv.eachWithPrefix(inDefaultTenant(prefix), take);
    this.follow(view, 'kv', take, prefix);
  }
}
