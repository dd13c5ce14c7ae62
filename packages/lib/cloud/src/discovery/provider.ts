import type { Environment } from '../remote';
import type { Arguments } from './query';

export interface Provider {
  /** The arguments that it knows, besides `provider`. */
  readonly names: readonly string[];
  /** Says what is missing or wrong, without sending a request. */
  problem(given: Arguments): string | undefined;
  /** Says which values are replaced by defaults. */
  warnings?(given: Arguments): readonly string[];
  /** Returns IP addresses or names, with or without a port. */
  find(given: Arguments, env: Environment): Promise<readonly string[]>;
}

export function missing(given: Arguments, ...names: readonly string[]): string | undefined {
  const name = names.find((one) => !given[one]);
  return name && `${name} is missing`;
}

export function notAmong(given: Arguments, name: string, choices: readonly string[]): string | undefined {
  const value = given[name];
  return !value || choices.includes(value) ? undefined : `${name} must be one of ${choices.join(', ')}`;
}
