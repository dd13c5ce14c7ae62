import {
  canReadRow,
  HIDDEN_ROWS_MAX,
  may,
  requirementsOf,
  shownCheck,
  toList,
  toRead,
  type Authorizer,
  type Requirement,
} from '@tribune/acl';
import type { Searched } from '@tribune/http-api';
import type { KvEntry, Node, ServiceInstance } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { Needle } from './needle';

/** What is looked for, where, and for whom. */
export class SearchScope {
  /** What the first rows need that were left out because the token may not read them. */
  readonly hidden: (readonly Requirement[])[] = [];

  constructor(
    readonly tables: ReadTables,
    private readonly authorizer: Authorizer,
    /** A result has all of them. */
    readonly needles: readonly Needle[],
    private readonly searched: ReadonlySet<Searched>,
    private readonly isFailingOnly = false,
    readonly hasTenants = false,
  ) {}

  covers(...some: readonly Searched[]): boolean {
    return some.some((one) => this.searched.has(one));
  }

  /** Whether the whole text is asked for. */
  isExact(text: string): boolean {
    return this.needles.some((needle) => needle.equals(text));
  }

  isAllIn(text: string): boolean {
    return this.needles.every((needle) => needle.placeIn(text) >= 0);
  }

  /** The outputs to search, of an instance or a node that the token may read. `serviceId` is '' for a node. */
  outputsOf(node: StoredName, serviceId: StoredName): readonly string[] {
    if (!this.searched.has('outputs')) return [];
    return this.tables.checks
      .ofInstance(node, serviceId)
      .filter((check) => !(this.isFailingOnly && check.status === 'passing'))
      .filter(
        (check) =>
          canReadRow(this.authorizer, 'checks', check) ||
          this.hide(() => requirementsOf({ table: 'checks', row: check })),
      )
      .map((check) => shownCheck(this.authorizer, check).output);
  }

  readonly seesNode = (row: Node): boolean =>
    canReadRow(this.authorizer, 'nodes', row) || this.hide(() => requirementsOf({ table: 'nodes', row }));
  readonly seesInstance = (row: ServiceInstance): boolean =>
    canReadRow(this.authorizer, 'services', row) || this.hide(() => requirementsOf({ table: 'services', row }));
  /** With `enable_key_list_policy`, who may read a key may not always learn that it exists. */
  readonly seesKey = (row: KvEntry): boolean =>
    (canReadRow(this.authorizer, 'kv', row) && may(this.authorizer, toList.keys(row.key))) ||
    this.hide(() => [toRead.key(row.key), toList.keys(row.key)]);

  private hide(needed: () => readonly Requirement[]): false {
    if (this.hidden.length < HIDDEN_ROWS_MAX) this.hidden.push(needed());
    return false;
  }
}
