import type { ExtensionNamed } from '@tribune/config-entry';
import { extension } from '../message';
import type { ResourceLists } from '../resource-lists';
import { withHttpFilter } from './filters';

/** A script sees each request. */
export function withScript(resources: ResourceLists, { given }: ExtensionNamed<'builtin/lua'>): ResourceLists {
  const filter = extension('envoy.filters.http.lua', 'envoy.extensions.filters.http.lua.v3.Lua', {
    defaultSourceCode: { inlineString: given.Script },
  });
  return withHttpFilter(resources, given.Listener, filter);
}
