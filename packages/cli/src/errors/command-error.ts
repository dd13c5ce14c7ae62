// Not from the index of the platform: that loads the logger and the metrics, which takes longer than a short command.
import { CommandError } from '@tribune/platform/command-error';

export { CommandError, withContext } from '@tribune/platform/command-error';

/** Wrong arguments: the message, then the command's help. */
export const usageError = (message: string): CommandError => new CommandError(message, true);

/** Throws when there are more arguments than the command takes. */
export function expectArguments(args: readonly string[], expected = 0): void {
  if (args.length > expected) throw new CommandError(`Too many arguments (expected ${expected}, got ${args.length})`);
}
