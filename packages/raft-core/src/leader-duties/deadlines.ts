/**
 * Which of many deadlines have passed. Moving one to a later time, as each renewal does, only writes a number: it is
 * looked at again when the slot comes in which it was before.
 */
export class Deadlines<Key extends string = string> {
  private readonly entries = new Map<Key, { atMs: number; slot: number }>();
  private readonly slots = new Map<number, Key[]>();
  private next: number;

  constructor(
    nowMs: number,
    private readonly slotMs: number,
  ) {
    this.next = this.slotOf(nowMs);
  }

  get size(): number {
    return this.entries.size;
  }

  get(key: Key): number | undefined {
    return this.entries.get(key)?.atMs;
  }

  set(key: Key, atMs: number): void {
    const slot = Math.max(this.slotOf(atMs), this.next);
    const entry = this.entries.get(key);
    if (entry && entry.slot <= slot) entry.atMs = atMs;
    else this.place(key, atMs, slot);
  }

  delete(key: Key): void {
    this.entries.delete(key);
  }

  /** Removes and returns those that have passed, up to one slot late. */
  passed(nowMs: number): Key[] {
    const passed: Key[] = [];
    for (const end = this.slotOf(nowMs); this.next < end;) {
      const keys = this.slots.get(this.next) ?? [];
      this.slots.delete(this.next++);
      for (const key of keys) if (this.look(key)) passed.push(key);
    }
    return passed;
  }

  /** Whether the deadline was in the slot that has just passed. One that was moved is put where it is now. */
  private look(key: Key): boolean {
    const entry = this.entries.get(key);
    // Placed again since.
    if (!entry || entry.slot !== this.next - 1) return false;
    const slot = this.slotOf(entry.atMs);
    if (slot >= this.next) this.place(key, entry.atMs, slot);
    else this.entries.delete(key);
    return slot < this.next;
  }

  private place(key: Key, atMs: number, slot: number): void {
    this.entries.set(key, { atMs, slot });
    const keys = this.slots.get(slot);
    if (keys) keys.push(key);
    else this.slots.set(slot, [key]);
  }

  private slotOf(atMs: number): number {
    return Math.floor(atMs / this.slotMs);
  }
}
