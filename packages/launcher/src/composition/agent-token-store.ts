import { hash } from 'node:crypto';
import { messageOf, type Logger } from '@tribune/platform';
import { AGENT_TOKENS, type AgentTokenName, type AgentTokens, type AgentTokenSecrets } from '@tribune/protocol';
import { loadTokens, saveTokens, tokensPathIn, type Replaced, type SomeTokens } from './persisted-tokens';

export interface AgentTokenOptions {
  /** From the configuration. */
  readonly given: AgentTokenSecrets;
  /** Where tokens that were set by the API are kept; undefined: they are lost with the process. */
  readonly folder: string | undefined;
  /** Ignores the tokens of a file from Consul or 0.6.0, which did not use them either unless persistence was set. @default false */
  readonly ignoresLeftovers?: boolean;
}

/**
 * The agent's own access tokens: those of the configuration, overruled by those of files, and then by those set through the API,
 * until the former change. A component without a token of its own has that of its node's owner.
 */
export class AgentTokenStore implements AgentTokens {
  private readonly path: string | undefined;
  private given: AgentTokenSecrets;
  private ofFiles: SomeTokens = {};
  private changed: SomeTokens = {};
  private replaced: Replaced = {};
  private owners: { readonly set: SomeTokens; readonly configured: SomeTokens } = { set: {}, configured: {} };
  private readonly listeners = new Set<(name: AgentTokenName) => void>();

  constructor(
    { given, folder, ignoresLeftovers = false }: AgentTokenOptions,
    private readonly logger: Logger,
  ) {
    this.given = given;
    this.path = folder === undefined ? undefined : tokensPathIn(folder);
    if (this.path !== undefined) this.load(this.path, ignoresLeftovers);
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
  get setSecrets(): Readonly<SomeTokens> {
    return this.changed;
  }

  /** Takes over the tokens of the node's owner. */
  useOwners(set: SomeTokens, configured: SomeTokens): void {
    const before = this.secrets();
    const own = Object.entries(this.changed).filter(([name]) => !(name in this.owners.set));
    this.owners = { set, configured };
    this.changed = { ...Object.fromEntries(own), ...set };
    this.tellChanges(before);
  }

  /** Throws if the token cannot be kept; it is in use nevertheless. */
  set(name: AgentTokenName, secret: string): void {
    const isNew = this.secretOf(name) !== secret;
    this.changed = { ...this.changed, [name]: secret };
    this.replaced[name] = { configuration: digestOf(this.given[name]), file: digestOf(this.ofFiles[name] ?? '') };
    if (isNew) this.tell(name);
    this.save();
  }

  /** The file of a token was read. */
  setFromFile(name: AgentTokenName, secret: string): void {
    const before = this.secretOf(name);
    this.ofFiles[name] = secret;
    this.yieldTo('file', name, secret);
    if (before !== this.secretOf(name)) this.tell(name);
  }

  /** The configuration was read again. As in Consul, it replaces tokens of the API that are not persisted. */
  reload(given: AgentTokenSecrets): void {
    const before = this.secrets();
    this.given = given;
    if (this.path === undefined) this.changed = { ...this.owners.set };
    for (const name of AGENT_TOKENS) this.yieldTo('configuration', name, given[name]);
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

  private load(path: string, ignoresLeftovers: boolean): void {
    const { secrets, replaced } = loadTokens(path, this.logger);
    this.changed = Object.fromEntries(
      Object.entries(secrets).filter(([name]) => !ignoresLeftovers || name in replaced),
    );
    this.replaced = replaced;
    for (const name of AGENT_TOKENS) {
      this.yieldTo('configuration', name, this.given[name]);
      if (name in this.changed && this.given[name] !== '') this.logger.warn(bothPresent(name));
    }
  }

  /** Drops a token of the API if the source has got another one since. A file of Consul does not say what it had, so that counts from now. */
  private yieldTo(source: 'configuration' | 'file', name: AgentTokenName, secret: string): void {
    if (!(name in this.changed) || name in this.owners.set) return;
    const [known, digest] = [this.replaced[name]?.[source], digestOf(secret)];
    if (known === digest) return;
    if (known === undefined) this.replaced[name] = { ...this.replaced[name], [source]: digest };
    else if (secret === '') return;
    else this.drop(name);
    try {
      this.save();
    } catch (error) {
      this.logger.warn('unable to persist tokens', { path: this.path, reason: messageOf(error) });
    }
  }

  private drop(name: AgentTokenName): void {
    const without = <T>(all: Partial<Record<AgentTokenName, T>>): Partial<Record<AgentTokenName, T>> =>
      Object.fromEntries(Object.entries(all).filter(([other]) => other !== name));
    [this.changed, this.replaced] = [without(this.changed), without(this.replaced)];
    this.logger.info(`the "${name}" token has changed in the files, and replaces the one that was set through the API`);
  }

  private save(): void {
    if (this.path !== undefined) saveTokens(this.path, { secrets: this.changed, replaced: this.replaced });
  }
}

const digestOf = (secret: string): string => hash('sha256', secret);

/** For DNS queries, which have no tokens of their own. */
export const dnsTokenOf = (tokens: AgentTokens): string => tokens.secretOf('dns') || tokens.secretOf('default');

const bothPresent = (name: string): string =>
  `"${name}" token present in both the configuration and persisted token store, using the persisted token`;
