import type * as KoffiModule from 'koffi' with { 'resolution-mode': 'import' };

type Call = ((...args: unknown[]) => number) & { async(...args: unknown[]): void };

export const koffi = (): typeof KoffiModule => require('koffi') as typeof KoffiModule;

/** Returns a function that finds a function of this library by its C declaration. Handles are declared as `intptr_t`. */
function library(name: string): (declaration: string) => Call {
  const functions = new Map<string, Call>();
  return (declaration) => {
    if (!functions.has(declaration)) functions.set(declaration, koffi().load(name).func(declaration));
    return functions.get(declaration)!;
  };
}

export const kernel32 = library('kernel32.dll');
export const advapi32 = library('advapi32.dll');

export const CURRENT_PROCESS = -1;

export const closeHandle = (handle: number): number => kernel32('int CloseHandle(intptr_t)')(handle);

/** Returns the text before the first zero in a buffer that Windows has filled. */
export const textIn = (buffer: Buffer): string => buffer.toString('utf16le').split('\0', 1)[0]!;

const FROM_SYSTEM_WITHOUT_INSERTS = 0x1200;

export function windowsError(what: string, code: number): Error {
  const text = Buffer.alloc(1_024);
  const format = kernel32('uint32_t FormatMessageW(uint32_t, void *, uint32_t, uint32_t, void *, uint32_t, void *)');
  format(FROM_SYSTEM_WITHOUT_INSERTS, null, code, 0, text, text.length / 2, null);
  return new Error(`${what}: ${textIn(text).trim() || `error ${code}`}`);
}

/** Calls a function that returns zero for a failure, and throws its error then. */
export function checked(what: string, call: Call, ...args: unknown[]): number {
  const lastError = kernel32('uint32_t GetLastError()');
  const result = call(...args);
  if (!result) throw windowsError(what, lastError());
  return result;
}
