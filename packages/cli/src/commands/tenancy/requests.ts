import type { HttpClient } from '@tribune/agent-client/http-client';
import { CommandError, expectArguments, usageError, withContext } from '../../errors/command-error';

/** Returns the only argument of a command. */
export function onlyArgument(args: readonly string[], what: string): string {
  expectArguments(args, 1);
  if (!args[0]) throw usageError(`Must specify ${what}`);
  return args[0];
}

/** Returns the value of `-name`, for a command without arguments. */
export function requireName({ name }: { readonly name: string }, args: readonly string[]): string {
  if (name === '') throw usageError("Missing required '-name' flag");
  expectArguments(args);
  return name;
}

/** Does the work like `withContext`. The routes do not exist while tenancy is disabled, so a failure checks that first. */
export async function withTenancy<T>(client: HttpClient, context: string, work: () => Promise<T>): Promise<T> {
  try {
    return await withContext(context, work);
  } catch (error) {
    const state = await client.ask('GET /v1/operator/tenancy').catch(() => undefined);
    if (state?.Enabled !== false) throw error;
    throw new CommandError(
      `${context}: namespaces and admin partitions are disabled. Enable them with: tribune operator tenancy enable`,
    );
  }
}
