// This file imports nothing, so that the packages that testkit depends on can import it by its path in their tests.

interface Blocks {
  readonly test: jest.It;
  readonly describe: jest.Describe;
}

type Define = (title: string, ...rest: never[]) => void;

/** Returns Jest's `test` and `describe`. Unless the condition holds, they skip their tests and say what these need. */
export function skipUnless(condition: boolean, need: string): Blocks {
  if (condition) return { test, describe };
  const withReason =
    (define: Define): Define =>
    (title, ...rest) => {
      // Jest prints the titles of skipped tests only in its verbose mode.
      process.stderr.write(`Skipped, needs ${need}: ${title}\n`);
      define(`${title} (needs ${need})`, ...rest);
    };
  const skipping = <Block extends jest.It | jest.Describe>({ skip }: Block): Block => {
    const each = (table: readonly unknown[]): Define => withReason(skip.each(table));
    return Object.assign(withReason(skip), { each }) as unknown as Block;
  };
  return { test: skipping(test), describe: skipping(describe) };
}

/** Returns `test` and `describe` for tests that need something of Linux: `onLinux('/proc').test(…)`. */
export const onLinux = (what: string): Blocks => skipUnless(process.platform === 'linux', `Linux (${what})`);

/** The same for tests that cannot pass on Windows. */
export const onPosix = (what: string): Blocks => skipUnless(process.platform !== 'win32', `POSIX (${what})`);
