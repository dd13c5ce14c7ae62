import { readFileSync } from 'node:fs';
import { exactText } from '@tribune/formats/file-text';
import { fileErrorText, type Clock, type Logger, type Startable, type Timer } from '@tribune/platform';
import { AGENT_TOKENS, type AgentTokenName } from '@tribune/protocol';
import type { AgentTokenStore } from './agent-token-store';

/** Polling also finds a file whose directory appears later, or is on a network. */
const READ_MS = 2_000;

/** Keeps the agent's tokens equal to the files of `acl.token_files`. While a file is missing or empty, the last token stays. */
export class TokenFiles implements Startable {
  private readonly names: readonly AgentTokenName[];
  private readonly failing = new Set<AgentTokenName>();
  private timer: Timer | undefined;

  /** Reads the files at once, because the other components need their tokens from the beginning. */
  constructor(
    private readonly paths: Readonly<Partial<Record<AgentTokenName, string>>>,
    private readonly store: Pick<AgentTokenStore, 'setFromFile'>,
    private readonly ports: { readonly clock: Clock; readonly logger: Logger },
  ) {
    this.names = AGENT_TOKENS.filter((name) => paths[name]);
    this.readAll();
  }

  async start(): Promise<void> {
    if (this.names.length === 0) return;
    this.timer = this.ports.clock.setTimer(READ_MS, () => {
      this.readAll();
      void this.start();
    });
  }

  async stop(): Promise<void> {
    this.timer?.cancel();
  }

  private readAll(): void {
    for (const name of this.names) {
      const read = secretIn(this.paths[name]!);
      if ('secret' in read) {
        this.failing.delete(name);
        this.store.setFromFile(name, read.secret);
      } else if (!this.failing.has(name)) {
        this.failing.add(name);
        this.ports.logger.warn('the file of a token cannot be used', { token: name, reason: read.problem });
      }
    }
  }
}

function secretIn(path: string): { readonly secret: string } | { readonly problem: string } {
  try {
    const secret = exactText(readFileSync(path)).trim();
    // Anything else could not be sent in a header.
    return /^[!-~]+$/.test(secret) ? { secret } : { problem: `${path} must contain one token` };
  } catch (error) {
    return { problem: fileErrorText('open', path, error) };
  }
}
