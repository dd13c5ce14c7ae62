import type { HeaderModifiers } from '@tribune/config-entry';
import type { Message } from '../message';

interface Modified {
  readonly RequestHeaders: HeaderModifiers | null;
  readonly ResponseHeaders: HeaderModifiers | null;
}

/** Changes of headers, as routes, clusters of a split and virtual hosts have them. */
export const headerChanges = ({ RequestHeaders, ResponseHeaders }: Modified): Message => ({
  requestHeadersToAdd: added(RequestHeaders),
  requestHeadersToRemove: removed(RequestHeaders),
  responseHeadersToAdd: added(ResponseHeaders),
  responseHeadersToRemove: removed(ResponseHeaders),
});

function added(changes: HeaderModifiers | null): readonly Message[] | undefined {
  const pairs = (given: HeaderModifiers['Add'], appendAction?: string): readonly Message[] =>
    Object.entries(given ?? {}).map(([key, value]) => ({ header: { key, value }, appendAction }));
  const all = changes ? [...pairs(changes.Add), ...pairs(changes.Set, 'OVERWRITE_IF_EXISTS_OR_ADD')] : [];
  return all.length > 0 ? all : undefined;
}

const removed = (changes: HeaderModifiers | null): readonly string[] | undefined =>
  changes?.Remove?.length ? changes.Remove : undefined;
