import type * as InspectorModule from 'node:inspector';
import { runInNewContext } from 'node:vm';
import { setV8Flag, v8Tuning } from './v8-flags';

/** V8 then collects twice, compacts the heap and returns its free pages to the system. */
const COMPACTING = { type: 'major', execution: 'sync', flavor: 'last-resort' } as const;

/** A call without arguments is a full collection, but V8 takes `undefined` for `minor`. */
type Collect = (...options: [] | [{ readonly type: 'minor' } | typeof COMPACTING]) => void;

let collect: Collect | undefined;

/** Stops this process for about a millisecond per MiB of the heap. `minor`: only young objects. */
export const collectGarbage: Collect = (...options) =>
  (collect ??= v8Tuning.isOn ? exposed() : byInspector)(...options);

/**
 * The same, and drops the compiled code of all functions but those that are optimised or running. V8 compiles them again when they are called.
 */
export function collectUnusedCode({ compacts = false }: { readonly compacts?: boolean } = {}): void {
  setV8Flag('--stress-flush-code');
  if (compacts) collectGarbage(COMPACTING);
  else collectGarbage();
  setV8Flag('--no-stress-flush-code');
}

/** Without a flag on the command line, and for callers of this module only. */
function exposed(): Collect {
  setV8Flag('--expose-gc');
  const found = runInNewContext('gc') as Collect;
  setV8Flag('--no-expose-gc');
  return found;
}

/** A query for objects makes V8 collect all garbage first. It is slower than `gc`, but needs no flag. The session opens no port. */
function byInspector(options?: { readonly type: 'minor' | 'major' }): void {
  // The query repeats its collection until nothing more is freed, which includes the young generation.
  if (options?.type === 'minor') return;
  const { Session } = require('node:inspector') as typeof InspectorModule;
  const session = new Session();
  session.connect();
  session.post('Runtime.evaluate', { expression: '({})' }, (error, answer) => {
    if (!error) session.post('Runtime.queryObjects', { prototypeObjectId: answer.result.objectId! });
  });
  session.disconnect();
}
