import type { CatalogApi, WatchCollaborators } from '@tribune/protocol';
import { CatalogFetch, type FetchLookup } from '../cache/catalog-fetch';
import { RemoteDatacenter, type DatacenterData, type RemoteOptions } from './remote-datacenter';

/** A datacenter; undefined if there is none with this name. */
export type DatacenterLookup = (
  name: string,
) =>
  | { readonly kind: 'known'; readonly value: DatacenterData | undefined }
  | { readonly kind: 'awaited'; readonly until: Promise<void> }
  | { readonly kind: 'failed'; readonly reason: string };

/** The list of names is read again after this time. Milliseconds. */
const NAMES_KEEP_MS = 1_000;

/** The other datacenters that queries ask for. Clients choose the names, so one that does not exist costs nothing. */
export class RemoteDatacenters {
  private readonly open = new Map<string, RemoteDatacenter>();
  private readonly names: CatalogFetch<ReadonlySet<string>>;
  private lastNames: ReadonlySet<string> | undefined;

  constructor(
    private readonly options: RemoteOptions,
    private readonly collaborators: WatchCollaborators & { readonly catalog: CatalogApi },
    private readonly changed: (dependency: string) => void,
  ) {
    const { catalog } = collaborators;
    const list = async (): Promise<{ readonly value: ReadonlySet<string> }> => {
      this.lastNames = new Set(await catalog.listDatacenters());
      return { value: this.lastNames };
    };
    this.names = new CatalogFetch(list, collaborators, { keepMs: NAMES_KEEP_MS, entriesMax: 1 });
  }

  /** A datacenter is opened only after the catalog has listed it. */
  get hasData(): boolean {
    return this.open.size > 0;
  }

  get watchCount(): number {
    let count = 0;
    for (const one of this.open.values()) count += one.watchCount;
    return count;
  }

  readonly lookup: DatacenterLookup = (name) => {
    const names = this.names.lookup('');
    const known = this.open.get(name);
    if (names.kind !== 'known') return known ? { kind: 'known', value: known } : names;
    if (names.value.has(name)) return { kind: 'known', value: known ?? this.add(name) };
    if (known) void this.remove(name, known);
    return { kind: 'known', value: undefined };
  };

  /** Only the first query waits for the list. Machines that search in our domain ask for many names that do not exist. */
  readonly has: FetchLookup<boolean> = (name) => {
    const names = this.names.lookup('');
    if (names.kind === 'awaited' && !this.lastNames) return names;
    return { kind: 'known', value: this.lastNames?.has(name) ?? false };
  };

  async stop(): Promise<void> {
    await Promise.all([...this.open].map(([name, one]) => this.remove(name, one)));
  }

  private add(name: string): RemoteDatacenter {
    const added = new RemoteDatacenter(name, this.options, this.collaborators, this.changed);
    this.open.set(name, added);
    return added;
  }

  private async remove(name: string, one: RemoteDatacenter): Promise<void> {
    this.open.delete(name);
    this.changed(name);
    await one.stop();
  }
}
