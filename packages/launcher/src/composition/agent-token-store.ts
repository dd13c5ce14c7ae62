import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf, replacePrivateFile, type Logger } from '@tribune/platform';
import { AGENT_TOKENS, type AgentTokenName, type AgentTokens, type AgentTokenSecrets } from '@tribune/protocol';

export interface AgentTokenOptions {
  /** From the configuration. */
  readonly given: AgentTokenSecrets;
  /** Where tokens that were set by the API are kept; undefined: they are lost with the process. */
  readonly folder: string | undefined;
}

type Changed = Partial<Record<AgentTokenName, string>>;

/**
 * The agent's own access tokens: those of the configuration, overruled by those of files, and then by those set through the API.
 * A component without a token of its own has that of its node's owner.
 */
export class AgentTokenStore implements AgentTokens {
  private readonly path: string | undefined;
  private given: AgentTokenSecrets;
  private ofFiles: Changed = {};
  private changed: Changed = {};
  private owners: { readonly set: Changed; readonly configured: Changed } = { set: {}, configured: {} };
  private readonly listeners = new Set<(name: AgentTokenName) => void>();

  constructor(
    { given, folder }: AgentTokenOptions,
    private readonly logger: Logger,
  ) {
    this.given = given;
    // Consul's file and format.
    this.path = folder === undefined ? undefined : join(folder, 'acl-tokens.json');
    if (this.path !== undefined) this.load(this.path);
  }

  secretOf(name: AgentTokenName): string {
    return this.changed[name] ?? this.ofFiles[name] ?? (this.given[name] || (this.owners.configured[name] ?? ''));
  }

  secrets(): AgentTokenSecrets {
    return Object.fromEntries(AGENT_TOKENS.map((name) => [name, this.secretOf(name)])) as AgentTokenSecrets;
  }

  get configuredSecrets(): AgentTokenSecrets {
    return { ...this.given, ...this.ofFiles };
  }

  /** These were set through the API. */
  get setSecrets(): Readonly<Changed> {
    return this.changed;
  }

  /** Takes over the tokens of the node's owner. */
  useOwners(set: Changed, configured: Changed): void {
    const before = this.secrets();
    this.owners = { set, configured };
    this.changed = { ...this.changed, ...set };
    this.tellChanges(before);
  }

  /** Throws if the token cannot be kept; it is in use nevertheless. */
  set(name: AgentTokenName, secret: string): void {
    const isNew = this.secretOf(name) !== secret;
    this.changed = { ...this.changed, [name]: secret };
    if (isNew) this.tell(name);
    if (this.path !== undefined) this.save(this.path);
  }

  /** The file of a token was read. */
  setFromFile(name: AgentTokenName, secret: string): void {
    const before = this.secretOf(name);
    this.ofFiles[name] = secret;
    if (before !== this.secretOf(name)) this.tell(name);
  }

  /** The configuration was read again. As in Consul, it replaces tokens of the API that are not persisted. */
  reload(given: AgentTokenSecrets): void {
    const before = this.secrets();
    this.given = given;
    if (this.path === undefined) this.changed = { ...this.owners.set };
    this.tellChanges(before);
  }

  /** Calls the listener when a token has changed. */
  follow(listener: (name: AgentTokenName) => void): void {
    this.listeners.add(listener);
  }

  private tellChanges(before: AgentTokenSecrets): void {
    for (const name of AGENT_TOKENS) if (before[name] !== this.secretOf(name)) this.tell(name);
  }

  private tell(name: AgentTokenName): void {
    for (const listener of this.listeners) listener(name);
  }

  private load(path: string): void {
    try {
      const file = JSON.parse(readFileSync(path, 'utf8')) as Record<string, unknown>;
      // The name before Consul 1.11.
      const stored: Record<string, unknown> = { agent_recovery: file.agent_master, ...file };
      for (const name of AGENT_TOKENS) {
        const secret = stored[name];
        if (typeof secret !== 'string' || secret === '') continue;
        this.changed[name] = secret;
        if (this.given[name] !== '') this.logger.warn(bothPresent(name));
      }
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return;
      // The message of a syntax error contains a part of the file.
      const reason = error instanceof SyntaxError ? 'not valid JSON' : messageOf(error);
      this.logger.warn('unable to load persisted tokens', { path, reason });
    }
  }

  private save(path: string): void {
    const stored = Object.fromEntries(Object.entries(this.changed).filter(([, secret]) => secret !== ''));
    replacePrivateFile(path, JSON.stringify(stored));
  }
}

/** For DNS queries, which have no tokens of their own. */
export const dnsTokenOf = (tokens: AgentTokens): string => tokens.secretOf('dns') || tokens.secretOf('default');

const bothPresent = (name: string): string =>
  `"${name}" token present in both the configuration and persisted token store, using the persisted token`;
