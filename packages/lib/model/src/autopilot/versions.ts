/** Order of versions such as `1.22.7`, `2.0.0-rc1` and `7`. A missing one is the oldest; what follows a `+` does not count. */
export function compareVersions(a: string, b: string): number {
  const [one, other] = [partsOf(a), partsOf(b)];
  for (let i = 0; i < Math.max(one.numbers.length, other.numbers.length); i++) {
    const difference = (one.numbers[i] ?? 0) - (other.numbers[i] ?? 0);
    if (difference !== 0) return difference;
  }
  if (one.suffix === other.suffix) return 0;
  // 2.0.0 follows 2.0.0-rc1.
  if (one.suffix === '' || other.suffix === '') return one.suffix === '' ? 1 : -1;
  return one.suffix < other.suffix ? -1 : 1;
}

function partsOf(version: string): { readonly numbers: readonly number[]; readonly suffix: string } {
  const [, numbers = '', suffix = ''] = /^v?([\d.]*)([^+]*)/.exec(version)!;
  return { numbers: numbers === '' ? [-1] : numbers.split('.').map(Number), suffix };
}
