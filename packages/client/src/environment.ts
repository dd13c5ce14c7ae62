export type Environment = Readonly<Record<string, string | undefined>>;

/** Returns a variable by its name without prefix. `TRIBUNE_…` wins over `CONSUL_…`, and an empty one counts as unset. */
export const variable = (name: string, environment: Environment = process.env): string | undefined =>
  environment[`TRIBUNE_${name}`] || environment[`CONSUL_${name}`] || undefined;
