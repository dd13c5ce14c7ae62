import { CommandError } from '@tribune/platform/command-error';
export { CommandError, withContext } from '@tribune/platform/command-error';
/** Wrong arguments: the message, then the command's help. */
export declare const usageError: (message: string) => CommandError;
/** Throws when there are more arguments than the command takes. */
export declare function expectArguments(args: readonly string[], expected?: number): void;
