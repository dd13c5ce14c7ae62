import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf, replacePrivateFile, type Logger } from '@tribune/platform';
import { AGENT_TOKENS, type AgentTokenName } from '@tribune/protocol';

export type SomeTokens = Partial<Record<AgentTokenName, string>>;

/** The digests of the tokens that the configuration and the token's file had when the API replaced them. */
export type Replaced = Partial<Record<AgentTokenName, { configuration?: string; file?: string }>>;

/** The content of `acl-tokens.json`, which has Consul's format and the further member `replaced`. */
export interface PersistedTokens {
  readonly secrets: SomeTokens;
  readonly replaced: Replaced;
}

export const tokensPathIn = (folder: string): string => join(folder, 'acl-tokens.json');

export function loadTokens(path: string, logger: Logger): PersistedTokens {
  try {
    const file = JSON.parse(readFileSync(path, 'utf8')) as Record<string, unknown>;
    // The name before Consul 1.11.
    const stored: Record<string, unknown> = { agent_recovery: file.agent_master, ...file };
    const names = AGENT_TOKENS.filter((name) => typeof stored[name] === 'string' && stored[name] !== '');
    const secrets = Object.fromEntries(names.map((name) => [name, stored[name]]));
    return { secrets, replaced: { ...(file.replaced as Replaced | undefined) } };
  } catch (error) {
    // The message of a syntax error contains a part of the file.
    const reason = error instanceof SyntaxError ? 'not valid JSON' : messageOf(error);
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT')
      logger.warn('unable to load persisted tokens', { path, reason });
    return { secrets: {}, replaced: {} };
  }
}

export function saveTokens(path: string, { secrets, replaced }: PersistedTokens): void {
  const stored = Object.fromEntries(Object.entries(secrets).filter(([, secret]) => secret !== ''));
  replacePrivateFile(path, JSON.stringify({ ...stored, replaced }));
}

/**
 * An agent that runs without persistence can get other tokens than those in the file. These then become leftovers, which the default
 * does not bring back. Version 0.6.0 has no persistence by default, and shows by `last-start.json` that it has run.
 */
export function outdateIgnoredTokens(folder: string, persistence: boolean | undefined, logger: Logger): void {
  const [path, trace] = [tokensPathIn(folder), join(folder, 'last-start.json')];
  const areIgnored = persistence === undefined ? existsSync(trace) : !persistence;
  try {
    if (areIgnored) {
      const { secrets, replaced } = loadTokens(path, logger);
      if (Object.keys(replaced).length > 0) saveTokens(path, { secrets, replaced: {} });
    }
    rmSync(trace, { force: true });
  } catch (error) {
    logger.warn('unable to persist tokens', { path, reason: messageOf(error) });
  }
}
