import { messageOf } from './coded-error';

/** Ends a command with a line on standard error. */
export class CommandError extends Error {
  override readonly name = 'CommandError';

  constructor(
    message: string,
    /** Whether the command's help follows. */
    readonly showsHelp = false,
    readonly exitCode = 1,
  ) {
    super(message);
  }
}

/** Does the work; an error becomes `<context>: <reason>`. */
export async function withContext<T>(context: string, work: () => T | Promise<T>, exitCode = 1): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof CommandError) throw error;
    throw new CommandError(`${context}: ${messageOf(error)}`, false, exitCode);
  }
}
