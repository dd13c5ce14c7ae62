import type { Node } from '@tribune/model';
import type { NodesWatchEvent } from '@tribune/protocol';
import { localName, lowerCased, qualifyLike, type StoredName } from '@tribune/tenancy';
import { addressBytes, addressKey } from '../wire/ip-address';

/** The names above one with dots: `b.c` and `c` for `a.b.c`. */
export function namesAbove(name: StoredName): readonly string[] {
  const labels = localName(name).toLowerCase().split('.');
  return labels.slice(1).map((_, place) => qualifyLike(name, labels.slice(place + 1).join('.')));
}

/** All nodes by name (case-insensitive) and by address. */
export class Nodes {
  private readonly byName = new Map<StoredName, Node>();
  private readonly byAddress = new Map<string, Set<StoredName>>();
  /** How many nodes are below a name. */
  private readonly above = new Map<string, number>();

  constructor(private readonly changed: (nodeKey: string) => void) {}

  get(name: StoredName): Node | undefined {
    return this.byName.get(lowerCased(name));
  }

  isAbove(name: string): boolean {
    return this.above.has(name.toLowerCase());
  }

  /** The first by name, when several share an address. */
  withAddress(address: Uint8Array): Node | undefined {
    const names = [...(this.byAddress.get(addressKey(address)) ?? [])].sort();
    return names.length > 0 ? this.byName.get(names[0]!) : undefined;
  }

  apply(event: NodesWatchEvent): void {
    if (event.kind === 'snapshot') {
      const kept = new Set(event.items.map((node) => node.node.toLowerCase()));
      for (const name of this.byName.keys()) if (!kept.has(name)) this.remove(name);
      for (const node of event.items) this.put(node);
    } else {
      for (const name of event.removals) this.remove(lowerCased(name));
      for (const node of event.upserts) this.put(node);
    }
  }

  private put(node: Node): void {
    const name = lowerCased(node.node);
    const before = this.byName.get(name);
    if (before && isSame(before, node)) return;
    this.remove(name);
    this.byName.set(name, node);
    for (const above of namesAbove(name)) this.above.set(above, (this.above.get(above) ?? 0) + 1);
    const bytes = addressBytes(node.address);
    if (bytes) {
      const key = addressKey(bytes);
      const names = this.byAddress.get(key) ?? new Set();
      this.byAddress.set(key, names.add(name));
    }
    this.changed(name);
  }

  private remove(name: StoredName): void {
    const node = this.byName.get(name);
    if (!node) return;
    this.byName.delete(name);
    for (const above of namesAbove(name)) {
      const left = this.above.get(above)! - 1;
      if (left > 0) this.above.set(above, left);
      else this.above.delete(above);
    }
    const bytes = addressBytes(node.address);
    if (bytes) {
      const names = this.byAddress.get(addressKey(bytes));
      names?.delete(name);
      if (names?.size === 0) this.byAddress.delete(addressKey(bytes));
    }
    this.changed(name);
  }
}

/** Compares what answers contain. A snapshot repeats every node, and must not discard all cached answers. */
function isSame(a: Node, b: Node): boolean {
  const texts = ({ node, address, taggedAddresses, meta }: Node): string =>
    JSON.stringify([node, address, sorted(taggedAddresses), sorted(meta)]);
  return texts(a) === texts(b);
}

const sorted = (map: Readonly<Record<string, string>> | null): unknown => Object.entries(map ?? {}).sort();
