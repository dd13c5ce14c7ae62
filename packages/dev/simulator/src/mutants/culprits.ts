/**
 * Yields the suspects that fail a test on their own, with their findings. Most pass, so they are tested together, and only
 * a group that fails is halved. One can hide another, which makes the result too small, but never too large.
 */
export async function* culpritsAmong<T>(
  suspects: readonly T[],
  test: (group: readonly T[]) => Promise<string | undefined>,
  isKnownToFail = false,
): AsyncGenerator<readonly [T, string]> {
  const finding = isKnownToFail && suspects.length > 1 ? '' : await test(suspects);
  if (finding === undefined) return;
  if (suspects.length === 1) return yield [suspects[0]!, finding];
  const middle = suspects.length >> 1;
  let isExplained = false;
  for await (const culprit of culpritsAmong(suspects.slice(0, middle), test)) {
    isExplained = true;
    yield culprit;
  }
  yield* culpritsAmong(suspects.slice(middle), test, !isExplained);
}
