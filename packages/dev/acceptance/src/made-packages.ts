import { readdirSync } from 'node:fs';
import { join } from 'node:path';

/** Returns the path of a file that `npm run test:executable` has made. */
export function madePackage(name: RegExp): string {
  const directory = process.env.TRIBUNE_EXECUTABLES!;
  const found = readdirSync(directory).find((one) => name.test(one));
  if (!found) throw new Error(`no file in ${directory} matches ${name}`);
  return join(directory, found);
}

export const executableFor = (arch: string): string => madePackage(new RegExp(`linux-${arch}$`));
