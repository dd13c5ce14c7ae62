import { chain } from '@tribune/pipeline';
import type { Call } from '../../../call';
import { type KeySelection, type KeyWatchers, watcherOf } from '../../../../core/watch/key-watchers';

/** The web UI sends this header. Whoever looks at a key there does not depend on it. */
const OF_WEB_UI = 'x-tribune-ui';

/** Counts the client of a request that waits for changes of these keys, until the request ends. */
export function countWatcher(watchers: KeyWatchers, call: Call, selection: KeySelection): void | Promise<void> {
  if (call.header(OF_WEB_UI) !== undefined) return undefined;
  return chain(call.caller.grant(), (grant) => call.onClose(watchers.add(selection, watcherOf(call.caller, grant))));
}
