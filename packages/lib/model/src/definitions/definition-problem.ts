import type { JsonReading } from '@tribune/http-api';
import type { Tenant } from '@tribune/tenancy';

/**
 * What is wrong with a definition. `decode` problems are about the JSON itself (Consul's HTTP API prefixes them with
 * `Request decode failed: `), `invalid` ones about its meaning. Texts are Consul's own, since clients match on them.
 */
export interface DefinitionProblem {
  readonly kind: 'decode' | 'invalid';
  /** The field as Consul names it, with its path: `Check.Interval`. */
  readonly field: string;
  readonly text: string;
}

/** The definition with every readable field filled in, and all that is wrong with it. Use it only when nothing is. */
export interface DecodedDefinition<T> {
  readonly definition: T;
  readonly problems: readonly DefinitionProblem[];
  /** The parts of a tenant that the JSON names. The names in the definition are still local. */
  readonly tenant?: Partial<Tenant>;
}

/**
 * Two spellings exist beside each other: a few keys are known to the HTTP API only, others to configuration files only
 * (`id` of a check inside a service).
 */
export type DefinitionSource = 'http' | 'file';

export const decodeProblems = ({ problems }: JsonReading): readonly DefinitionProblem[] =>
  problems.map(({ path, text }) => ({ kind: 'decode', field: path, text }));

export const namedTenant = (partition = '', namespace = ''): Partial<Tenant> | undefined =>
  partition === '' && namespace === '' ? undefined : { partition, namespace };
