import { SenderChanged } from './problem';

/** Requests at the same time. Browsers have six connections to an agent, and the event streams need two. */
const PARALLEL = 4;

/** Does something for each item. A refusal does not stop the others; it is told at the end. */
export async function several<Item, Result>(
  items: readonly Item[],
  act: (item: Item) => Promise<Result>,
): Promise<readonly Result[]> {
  const results: Result[] = [];
  const failures: unknown[] = [];
  const rest = items.entries();
  const work = async (): Promise<void> => {
    for (const [at, item] of rest)
      try {
        results[at] = await act(item);
      } catch (error) {
        if (error instanceof SenderChanged) throw error;
        failures.push(error);
      }
  };
  await Promise.all(Array.from({ length: PARALLEL }, work));
  if (failures.length === 0) return results;
  const [first] = failures;
  if (items.length === 1) throw first;
  const reason = first instanceof Error ? first.message : String(first);
  throw new Error(`${failures.length} of ${items.length} failed: ${reason}`);
}
