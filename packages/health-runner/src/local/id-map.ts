/** Records by their ID. The agent tells IDs apart by letter case and the catalog does not, so they can be found in both ways. */
export class IdMap<T> {
  private readonly records = new Map<string, T>();
  private readonly spellings = new Map<string, readonly string[]>();

  get size(): number {
    return this.records.size;
  }

  get(id: string): T | undefined {
    return this.records.get(id);
  }

  values(): Iterable<T> {
    return this.records.values();
  }

  inAnyCase(ids: readonly string[]): T[] {
    const folded = new Set(ids.map((id) => id.toLowerCase()));
    return [...folded].flatMap((key) => this.spellings.get(key) ?? []).map((id) => this.records.get(id)!);
  }

  set(id: string, record: T): void {
    if (!this.records.has(id)) {
      const key = id.toLowerCase();
      this.spellings.set(key, (this.spellings.get(key) ?? []).concat(id));
    }
    this.records.set(id, record);
  }

  delete(id: string): boolean {
    const key = id.toLowerCase();
    const others = this.spellings.get(key)?.filter((one) => one !== id) ?? [];
    if (others.length > 0) this.spellings.set(key, others);
    else this.spellings.delete(key);
    return this.records.delete(id);
  }
}
