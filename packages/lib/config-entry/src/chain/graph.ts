import { roundedWeight, type Split } from '../kinds/service-splitter';
import type { HeaderModifiers } from '../kinds/proxy-settings';
import { ChainError, type ChainNode, type WeightedSplit } from './chain';

const SPLITS_MAX = 1_000;

type Nodes = ReadonlyMap<string, ChainNode>;

function nextOf(node: ChainNode): readonly string[] {
  if (node.type === 'router') return node.routes.map(({ next }) => next);
  return node.type === 'splitter' ? node.splits.map(({ next }) => next) : [];
}

/** Resolvers lead to no other node, so only routers and splitters can form a circle. */
export function refuseCycles(nodes: Nodes, start: string): void {
  const path = new Set<string>();
  const sound = new Set<string>();
  const visit = (key: string): void => {
    if (sound.has(key)) return;
    if (path.has(key)) throw new ChainError(`detected circular reference: [${[...path, key].join(' -> ')}]`);
    path.add(key);
    for (const next of nextOf(nodes.get(key)!)) visit(next);
    path.delete(key);
    sound.add(key);
  };
  visit(start);
}

/** Replaces a split that leads to another splitter by the splits of that one. There are no circles. */
export function flattenSplitters(nodes: Nodes): void {
  const flat = new Set<ChainNode>();
  const flatten = (node: ChainNode): void => {
    if (node.type !== 'splitter' || flat.has(node)) return;
    flat.add(node);
    const splits: WeightedSplit[] = [];
    for (const outer of node.splits) {
      const next = nodes.get(outer.next)!;
      flatten(next);
      splits.push(...(next.type === 'splitter' ? next.splits.map((inner) => combined(outer, inner)) : [outer]));
      // Each level of splitters can multiply their number.
      if (splits.length > SPLITS_MAX)
        throw new ChainError(`splitter ${JSON.stringify(node.name)} leads to more than ${SPLITS_MAX} splits`);
    }
    node.splits = splits;
  };
  for (const node of nodes.values()) flatten(node);
}

function combined(outer: WeightedSplit, inner: WeightedSplit): WeightedSplit {
  const definition: Split = {
    ...inner.definition,
    RequestHeaders: merged(outer.definition.RequestHeaders, inner.definition.RequestHeaders),
    // Responses pass the outer split last.
    ResponseHeaders: merged(inner.definition.ResponseHeaders, outer.definition.ResponseHeaders),
  };
  return { definition, weight: roundedWeight((outer.weight * inner.weight) / 100), next: inner.next };
}

/** Rules of `later` replace those of `earlier` for the same header. */
function merged(earlier: HeaderModifiers | null, later: HeaderModifiers | null): HeaderModifiers | null {
  if (!earlier || !later) return earlier ?? later;
  return {
    Add: { ...earlier.Add, ...later.Add },
    Set: { ...earlier.Set, ...later.Set },
    Remove: [...new Set([...(earlier.Remove ?? []), ...(later.Remove ?? [])])],
  };
}

export function reachableFrom(nodes: Nodes, start: string): Nodes {
  const reached = new Map<string, ChainNode>();
  const todo = [start];
  for (let key = todo.pop(); key !== undefined; key = todo.pop()) {
    if (reached.has(key)) continue;
    const node = nodes.get(key)!;
    reached.set(key, node);
    todo.push(...nextOf(node));
  }
  return reached;
}
