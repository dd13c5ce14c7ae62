import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

type Collect = (options?: { readonly type: 'minor' }) => void;

let collect: Collect | undefined;

/** Stops this process for about a millisecond per MiB of the heap. `minor`: only young objects. */
export const collectGarbage: Collect = (options) => (collect ??= exposed())(options);

/** The same, and drops the compiled code of all functions but those that are optimised or running. V8 compiles them again when they are called. */
export function collectUnusedCode(): void {
  setFlagsFromString('--stress-flush-code');
  collectGarbage();
  setFlagsFromString('--no-stress-flush-code');
}

/** Without a flag on the command line, and for callers of this module only. */
function exposed(): Collect {
  setFlagsFromString('--expose-gc');
  const found = runInNewContext('gc') as Collect;
  setFlagsFromString('--no-expose-gc');
  return found;
}
