import { entryOf, serviceResolver } from '@tribune/config-entry';
import type { ReadTables } from '@tribune/state-store';

type ServiceResolver = typeof serviceResolver.type.zero;

const MATCHES_META = /Meta(\.\S+|\[[^\]]*\])\s+matches\b/;
const REQUIRES_KEY = /\bin\s+\S*Meta\b/;

/** Returns the resolvers with a subset that relies on `matches` for a key of the metadata, which some instances can lack. */
export const resolversThatMatchMeta = ({ entries }: ReadTables): readonly string[] =>
  entries
    .ofKind(serviceResolver.kind)
    .filter((row) =>
      Object.values((entryOf(row) as ServiceResolver).Subsets ?? {}).some(
        ({ Filter }) => MATCHES_META.test(Filter) && !REQUIRES_KEY.test(Filter),
      ),
    )
    .map(({ name }) => name);
