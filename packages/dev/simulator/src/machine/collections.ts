import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

type Collection = Map<unknown, unknown> | Set<unknown> | unknown[];

/** The name under which instrumented code finds {@link Collections.track}. */
export const TRACK = '__track';

/** Whatever can pile up begins empty: a Map or a Set anywhere, or an array in a field or in a variable of the module. */
const EMPTY = /\bnew (?:Map|Set)\(\)|(?<=^(?:(?:const|let) | +(?:this\.)?#?)\w+ = )\[\](?=;)/g;

/** Makes a module report the collections that it creates. Its lines keep their numbers. */
export function withTracking(code: string, file: string): string {
  const track = (line: string, at: number): string =>
    line.replace(EMPTY, (empty) => `${TRACK}(${empty}, '${file}:${at + 1}')`);
  return code.split('\n').map(track).join('\n');
}

/** The collections of one simulated process, whose sizes are the measure of its memory. Unlike bytes, they follow from the seed. */
export class Collections {
  private tracked: (readonly [WeakRef<Collection>, place: string])[] = [];

  readonly track = (collection: Collection, place: string): Collection => {
    this.tracked.push([new WeakRef(collection), place]);
    return collection;
  };

  /** Counts the collections that have survived {@link collectGarbage} and their entries, by the line that created them. */
  count(): Record<string, number> {
    // These counts miss the listeners of Node's emitters, and the sizes of strings and buffers.
    const counts: Record<string, number> = {};
    this.tracked = this.tracked.filter(([reference, place]) => {
      const collection = reference.deref();
      if (collection) counts[place] = (counts[place] ?? 0) + 1 + sizeOf(collection);
      return collection;
    });
    return counts;
  }
}

const sizeOf = (collection: Collection): number => (Array.isArray(collection) ? collection.length : collection.size);

export function collectGarbage(): void {
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
}
