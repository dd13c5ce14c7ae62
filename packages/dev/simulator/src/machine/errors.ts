import { constants } from 'node:os';

type Code = keyof typeof constants.errno;

/** An error as Node reports a failed system call. */
export const systemError = (code: Code, syscall: string, detail = ''): NodeJS.ErrnoException =>
  Object.assign(new Error(`${syscall} ${code} ${detail}`.trim()), { code, syscall, errno: -constants.errno[code] });

/** A module with these members. Any other one is a function that throws, so nothing reaches the real machine unnoticed. */
export function only(module: string, members: object = {}): object {
  return new Proxy(members, {
    get(target, name) {
      if (name in target || typeof name === 'symbol' || name === '__esModule') return Reflect.get(target, name);
      return function notSimulated(): never {
        throw new Error(`${module}.${name} is not simulated`);
      };
    },
  });
}
