/** One sorted stream, and the items of it that were read but not used yet. */
class Head<T> {
  private items: readonly T[] = [];
  private at = 0;
  private readonly steps: AsyncIterator<readonly T[]>;

  constructor(stream: AsyncIterable<readonly T[]>) {
    this.steps = stream[Symbol.asyncIterator]();
  }

  get first(): T | undefined {
    return this.items[this.at];
  }

  /** Reads on if nothing is left. */
  async fill(): Promise<void> {
    if (this.at < this.items.length) return;
    const next = await this.steps.next();
    this.items = next.done ? [] : next.value;
    this.at = 0;
  }

  take(): T {
    return this.items[this.at++]!;
  }

  async close(): Promise<void> {
    await this.steps.return?.();
  }
}

/** Merges sorted streams into one, in steps of `size` at most. Each stream is read only as far as that needs. */
export async function* merge<T>(
  streams: readonly AsyncIterable<readonly T[]>[],
  compare: (a: T, b: T) => number,
  size: number,
): AsyncIterable<readonly T[]> {
  const heads = streams.map((stream) => new Head(stream));
  try {
    for (;;) {
      await Promise.all(heads.map((head) => head.fill()));
      const step = takeSorted(heads, compare, size);
      if (step.length === 0) return;
      yield step;
    }
  } finally {
    await Promise.all(heads.map((head) => head.close()));
  }
}

/** Until one of the heads has nothing left: its next item may be the next of all. */
function takeSorted<T>(heads: readonly Head<T>[], compare: (a: T, b: T) => number, size: number): readonly T[] {
  const open = heads.filter(({ first }) => first !== undefined);
  const step: T[] = [];
  while (step.length < size && open.length > 0 && open.every(({ first }) => first !== undefined)) {
    const next = open.reduce((best, head) => (compare(head.first!, best.first!) < 0 ? head : best));
    step.push(next.take());
  }
  return step;
}
