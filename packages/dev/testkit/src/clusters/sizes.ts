import { crc32 } from 'node:zlib';
import { seededRandom } from '@tribune/platform/random';
import { Size, type SizeChooser, type SizeDeclaration } from '@tribune/platform/size';

/** With `mixed`, the seed shrinks about half of the declared sizes. With `smallest`, each has its minimum. */
export const SIZE_MODES = ['default', 'mixed', 'smallest'] as const;
export type SizeMode = (typeof SIZE_MODES)[number];

class ObservedSize extends Size {
  wasExceeded = false;

  override isExceededBy(amount: number): boolean {
    const isExceeded = super.isExceededBy(amount);
    this.wasExceeded ||= isExceeded;
    return isExceeded;
  }
}

/** The sizes of one cluster. A value depends only on the seed and the size's name, so all processes choose the same. */
export class SizeChoice {
  private readonly sizes = new Map<string, ObservedSize>();
  /** The values that differ from their defaults, by name. */
  readonly shrunk: Record<string, number> = {};

  constructor(
    private readonly seed: number,
    private readonly mode: SizeMode,
    private readonly hasOlderRelease = false,
  ) {}

  readonly choose: SizeChooser = (declaration) => {
    const size = this.sizes.get(declaration.name) ?? new ObservedSize(this.valueOf(declaration));
    this.sizes.set(declaration.name, size);
    if (size.value !== declaration.default) this.shrunk[declaration.name] = size.value;
    return size;
  };

  get exceeded(): string[] {
    return [...this.sizes].filter(([, { wasExceeded }]) => wasExceeded).map(([name]) => name);
  }

  private valueOf({ name, default: usual, min, isShared, changesResults }: SizeDeclaration): number {
    if (this.mode === 'default' || changesResults || (isShared && this.hasOlderRelease)) return usual;
    if (this.mode === 'smallest') return min;
    const random = seededRandom(crc32(`${this.seed} ${name}`));
    return random.next() < 0.5 ? usual : Math.min(usual, min + random.integer(3 * min + 1));
  }
}
