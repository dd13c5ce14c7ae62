import type { Problem } from '../schema/problem';
import type { GivenAgent } from '../schema/agent-fields';
import type { Source } from './read-source';

/** A source and what was read from it. */
export interface Layer {
  readonly source: Pick<Source, 'name'>;
  readonly given: GivenAgent;
}

interface Found {
  readonly layer: Layer;
  /** In the list of this source. */
  readonly index: number;
}

/**
 * Says in which source the key of a problem was written, and under which key there. Lists of several sources are one in the configuration, so
 * `services[3]` can be `services[0]` of the last file.
 */
export function withOrigin(problem: Problem, layers: readonly Layer[]): Problem {
  const element = /^(\w+)\[(\d+)\]/.exec(problem.key);
  if (!element) return { ...problem, source: lastWith(layers, problem.key.split('.'))?.source.name ?? '' };
  const [place, name, index] = element;
  const found = elementIn(layers, name!, Number(index));
  if (!found) return problem;
  const key = `${name}[${found.index}]${problem.key.slice(place.length)}`;
  return { ...problem, key, source: found.layer.source.name };
}

function elementIn(layers: readonly Layer[], name: string, index: number): Found | undefined {
  let at = index;
  for (const layer of layers) {
    const list = (layer.given as Readonly<Record<string, readonly unknown[] | undefined>>)[name] ?? [];
    if (at < list.length) return { layer, index: at };
    at -= list.length;
  }
  return undefined;
}

/** Later sources overrule earlier ones. */
const lastWith = (layers: readonly Layer[], path: readonly string[]): Layer | undefined =>
  layers.findLast(({ given }) => path.reduce<unknown>(member, given) !== undefined);

/** The inside of a value that another decoder reads counts as given. */
const member = (value: unknown, name: string): unknown =>
  typeof value !== 'object' || value === null || Array.isArray(value)
    ? value
    : (value as Readonly<Record<string, unknown>>)[name];
