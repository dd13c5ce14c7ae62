/** An internal window, batch, page, cache or history. Its size affects speed and memory, and never a result. */
export interface SizeDeclaration {
  /** It begins with the name of its package, as in `protocol.partBytes`. */
  readonly name: string;
  readonly default: number;
  /** The smallest value with which the code is still correct. */
  readonly min: number;
  /** All agents of a cluster must have the same value, so it keeps its default beside an older release. */
  readonly isShared?: true;
  /** Users can notice this bound, as with an age or the space on disk. Only the memory test lowers it to `min`. */
  readonly changesResults?: true;
}

/** Code compares an amount with a size through these methods, so that a test can tell which sizes it has exceeded. */
export class Size {
  constructor(readonly value: number) {}

  isExceededBy(amount: number): boolean {
    return amount > this.value;
  }

  isReachedBy(amount: number): boolean {
    return this.isExceededBy(amount + 1);
  }

  /** Returns as much of the amount as fits. */
  limit(amount: number): number {
    return this.isExceededBy(amount) ? this.value : amount;
  }

  batches<T>(items: readonly T[]): T[][] {
    const batches: T[][] = [];
    const length = this.limit(items.length);
    for (let at = 0; at < items.length; at += length) batches.push(items.slice(at, at + length));
    return batches;
  }

  /** Tells a test how much was used of a size whose `value` other code enforces. */
  observe(amount: number): void {
    this.isReachedBy(amount);
  }
}

/** Converts an option whose default is a declared size. */
export const asSize = (size: number | Size): Size => (typeof size === 'number' ? new Size(size) : size);

/** Tests put a function under this key of `process` before the program loads. It is not a setting for users. */
export const SIZE_CHOOSER = Symbol.for('tribune.sizeChooser');
export type SizeChooser = (declaration: SizeDeclaration) => Size;

export function declareSize(declaration: SizeDeclaration): Size {
  const choose = (process as { [SIZE_CHOOSER]?: SizeChooser })[SIZE_CHOOSER];
  return choose?.(declaration) ?? new Size(declaration.default);
}
