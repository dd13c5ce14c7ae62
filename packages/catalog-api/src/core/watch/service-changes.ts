import type { ServiceInstance } from '@tribune/model';
import { maxIndex, type Delta, type ReadTables, type View } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';

export const CATALOG_TABLES = ['nodes', 'services', 'checks'] as const;

/** The last revision that has changed a node, a service or a check. */
export const catalogIndex = (tables: ReadTables): number => Math.max(1, maxIndex(tables, ...CATALOG_TABLES));

/** With more changes than this, the older half is forgotten. */
const CHANGES_MAX = 65_536;

interface ServiceChange {
  readonly revision: number;
  readonly service: StoredName;
}

/** Remembers which services have changed in health or instances lately. It follows the view only while somebody asks. */
export class ServiceChanges {
  private changes: ServiceChange[] = [];
  /** All changes after this index are known. */
  private knownAfter = Infinity;
  private wasAsked = false;
  private unfollow: (() => void) | undefined;

  constructor(
    private readonly view: View,
    private readonly changesMax = CHANGES_MAX,
  ) {}

  /** Makes sure that the changes from now on are recorded. A partial view would miss some. */
  record(): void {
    this.wasAsked = true;
    if (this.unfollow || this.view.isPartial) return;
    this.forget();
    this.unfollow = this.view.follow(
      (revision, deltas, isReplaced) => (isReplaced ? this.forget() : this.add(revision, deltas)),
      CATALOG_TABLES,
    );
  }

  /** The services that have changed after an index; undefined if that is too long ago. */
  after(index: number): ReadonlySet<StoredName> | undefined {
    if (!this.unfollow || index < this.knownAfter) return undefined;
    const from = this.changes.findLastIndex(({ revision }) => revision <= index) + 1;
    return new Set(this.changes.slice(from).map(({ service }) => service));
  }

  private forget(): void {
    this.changes = [];
    this.knownAfter = catalogIndex(this.view.tables);
  }

  private add(revision: number, deltas: readonly Delta[]): void {
    for (const delta of deltas)
      for (const { service } of instancesConcerned(this.view.tables, delta)) this.changes.push({ revision, service });
    if (this.changes.length <= this.changesMax) return;
    const forgotten = this.changes.splice(0, this.changes.length - this.changesMax / 2);
    this.knownAfter = forgotten.at(-1)!.revision;
    if (!this.wasAsked) this.stop();
    this.wasAsked = false;
  }

  private stop(): void {
    this.unfollow?.();
    this.unfollow = undefined;
    this.changes = [];
  }
}

/** The instances whose health or record a change concerns. */
export function instancesConcerned({ services }: ReadTables, delta: Delta): readonly ServiceInstance[] {
  if (delta.table === 'nodes') return services.onNode(delta.row.node);
  if (delta.table === 'services') {
    const before = delta.op === 'put' ? delta.before : undefined;
    return before ? [delta.row, before] : [delta.row];
  }
  if (delta.table !== 'checks') return [];
  const before = delta.op === 'put' ? delta.before : undefined;
  return [delta.row, ...(before && before.serviceId !== delta.row.serviceId ? [before] : [])].flatMap(
    ({ node, serviceId }) => (serviceId === '' ? services.onNode(node) : (services.get(node, serviceId) ?? [])),
  );
}
