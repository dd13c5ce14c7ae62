import type * as KoffiModule from 'koffi' with { 'resolution-mode': 'import' };

/** Calls to the C library of Linux, for what Node lacks. */
export interface Libc {
  /** Returns the function with this C declaration. */
  func(declaration: string): (...args: unknown[]) => number;
  errno(): number;
}

let loaded: Libc | null | undefined;

/** Undefined on other systems, and where the optional package `koffi` is missing. */
export function libc(): Libc | undefined {
  if (loaded !== undefined) return loaded ?? undefined;
  try {
    loaded = process.platform === 'linux' ? load() : null;
  } catch (error) {
    // Without a free file descriptor nothing can be loaded now, but later it can.
    if (!/EMFILE|ENFILE|Too many open files/i.test(String(error))) loaded = null;
  }
  return loaded ?? undefined;
}

function load(): Libc {
  const koffi = require('koffi') as typeof KoffiModule;
  const library = koffi.load(null);
  const functions = new Map<string, ReturnType<Libc['func']>>();
  return {
    func(declaration) {
      if (!functions.has(declaration)) functions.set(declaration, library.func(declaration));
      return functions.get(declaration)!;
    },
    errno: () => koffi.errno(),
  };
}
