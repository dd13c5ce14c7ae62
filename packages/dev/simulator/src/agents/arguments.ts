export const say = (line: string): void => void process.stdout.write(`${line}\n`);

export function integer(what: string, given: string | undefined): number | undefined {
  if (given !== undefined && !/^\d+$/.test(given)) throw new Error(`${what} ${given} must be a whole number`);
  return given === undefined ? undefined : Number(given);
}

export function oneOf<T extends string>(names: readonly T[], what: string, given: string): T {
  const name = names.find((known) => known === given);
  if (!name) throw new Error(`${what} ${given} must be one of ${names.join(', ')}`);
  return name;
}

/** Reads a list with commas, which may be empty. */
export const someOf = <T extends string>(
  names: readonly T[],
  what: string,
  given: string | undefined,
): T[] | undefined =>
  given
    ?.split(',')
    .filter(Boolean)
    .map((name) => oneOf(names, what, name));
