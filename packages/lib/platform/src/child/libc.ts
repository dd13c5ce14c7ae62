import { fsyncSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';
import type * as KoffiModule from 'koffi' with { 'resolution-mode': 'import' };
import { messageOf } from '../errors/coded-error';

/** Calls to the C library of Linux, for what Node lacks. */
export interface Libc {
  /** Returns the function with this C declaration. */
  func(declaration: string): (...args: unknown[]) => number;
  errno(): number;
}

const WITHOUT_LIBC =
  'the native module koffi cannot be loaded, so notifications to systemd, its sockets, syslog and ping checks do not work';

let loaded: Libc | null | undefined;

/** Undefined on other systems, and, with one warning, where the optional package `koffi` cannot be loaded. */
export function libc(): Libc | undefined {
  if (loaded !== undefined) return loaded ?? undefined;
  try {
    loaded = process.platform === 'linux' ? load() : null;
  } catch (error) {
    // Without a free file descriptor nothing can be loaded now, but later it can.
    if (/EMFILE|ENFILE|Too many open files/i.test(String(error))) return undefined;
    loaded = null;
    process.emitWarning(`${WITHOUT_LIBC}: ${messageOf(error).split('\n')[0]}`, { code: 'TRIBUNE_NATIVE_MODULE' });
  }
  return loaded ?? undefined;
}

function load(): Libc {
  const koffi = require('koffi') as typeof KoffiModule;
  const library = koffi.load(null);
  // koffi syncs stdout and stderr when the process exits, and can deadlock if that fails. `_exit` skips its handler.
  if (isMainThread)
    process.once('exit', (code) => {
      if ([1, 2].some(failsToSync)) library.func('void _exit(int)')(code);
    });
  const functions = new Map<string, ReturnType<Libc['func']>>();
  return {
    func(declaration) {
      if (!functions.has(declaration)) functions.set(declaration, library.func(declaration));
      return functions.get(declaration)!;
    },
    errno: () => koffi.errno(),
  };
}

/** Pipes, sockets and terminals have nothing to sync, which they report as EINVAL. */
function failsToSync(descriptor: number): boolean {
  try {
    fsyncSync(descriptor);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'EINVAL';
  }
}
