/** The known word that was probably meant: one letter added, missing or changed, two swapped, or another case. */
export function nearest(given: string, known: readonly string[]): string | undefined {
  return known.find((one) => isNear(given.toLowerCase(), one));
}

function isNear(given: string, known: string): boolean {
  if (Math.abs(given.length - known.length) > 1) return false;
  if (given === known) return true;
  let at = 0;
  while (given[at] === known[at] && at < given.length) at += 1;
  const tail = (text: string, from: number): string => text.slice(from);
  return (
    tail(given, at + 1) === tail(known, at + 1) ||
    tail(given, at + 1) === tail(known, at) ||
    tail(given, at) === tail(known, at + 1) ||
    (given[at] === known[at + 1] && given[at + 1] === known[at] && tail(given, at + 2) === tail(known, at + 2))
  );
}
