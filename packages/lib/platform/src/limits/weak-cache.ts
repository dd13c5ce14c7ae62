/**
 * Lets all users of an immutable value share one copy. It keeps no value alive, so it needs no bound: an entry lasts as long as
 * somebody else holds its value. Callers cannot tell whether a value was made again.
 */
export class WeakCache<Value extends object> {
  private readonly values = new Map<string, WeakRef<Value>>();
  private readonly collected = new FinalizationRegistry<string>((key) => {
    if (!this.values.get(key)?.deref()) this.values.delete(key);
  });

  obtain(key: string, make: () => Value): Value {
    const known = this.values.get(key)?.deref();
    if (known) return known;
    const made = make();
    this.values.set(key, new WeakRef(made));
    this.collected.register(made, key);
    return made;
  }
}
