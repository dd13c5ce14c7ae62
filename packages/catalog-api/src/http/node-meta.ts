import type { Meta } from '@tribune/state-store';
import type { Call } from './call';

/** `node-meta=key:value`, repeatable; without a colon the value is empty. */
export function nodeMetaOf(call: Call): Meta | undefined {
  if (!call.query.has('node-meta')) return undefined;
  const pairs = call.query.all('node-meta').map((text) => {
    const colon = text.indexOf(':');
    return colon < 0 ? ([text, ''] as const) : ([text.slice(0, colon), text.slice(colon + 1)] as const);
  });
  return Object.fromEntries(pairs);
}
