import { entryOf, serviceResolver } from '@tribune/config-entry';
import type { ReadTables } from '@tribune/state-store';

type ServiceResolver = typeof serviceResolver.type.zero;

const MATCHES_META = /Meta(?:\.(\S+)|\[["`](.*?)["`]\])\s+matches\b/g;
const TESTS_KEY = /["`]?([^\s"`(]+)["`]?\s+(?:not\s+)?in\s+\S*Meta\b/g;

function matchesUntestedKey(filter: string): boolean {
  const tested = new Set(filter.matchAll(TESTS_KEY).map(([, key]) => key));
  return filter.matchAll(MATCHES_META).some(([, dotted, quoted]) => !tested.has(dotted ?? quoted));
}

/** Returns the resolvers with a subset that relies on `matches` for a key of the metadata, which some instances can lack. */
export const resolversThatMatchMeta = ({ entries }: ReadTables): readonly string[] =>
  entries
    .ofKind(serviceResolver.kind)
    .filter((row) =>
      Object.values((entryOf(row) as ServiceResolver).Subsets ?? {}).some(({ Filter }) => matchesUntestedKey(Filter)),
    )
    .map(({ name }) => name);
