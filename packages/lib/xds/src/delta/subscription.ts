import type { DeltaRequest, Resource } from './messages';
import { canStandIn } from './versions';

/** In place of a version: Envoy has asked for the name and has no answer yet. */
const UNANSWERED = '';
/** In place of a version: Envoy may or may not have the resource, so it is sent or removed again. */
const UNCONFIRMED = '?';
const ALL = '*';
/** The names that one proxy subscribes to may take this much memory, which is enough for about 40,000. */
const NAME_BYTES_MAX = 8 << 20;
const bytesOf = (name: string): number => name.length + 100;

/** The content of one response. */
export interface Changes {
  readonly changed: ReadonlyMap<string, Resource>;
  readonly removed: readonly string[];
}

/** What one Envoy wants of one kind of resources, and which versions it has acknowledged. */
export class Subscription {
  private readonly names: Set<string>;
  /** It also has the versions in the awaited response, and the invalid ones, so that they are not sent again. */
  private readonly versions: Map<string, string>;
  /** Envoy has these from an earlier stream, and this one has had nothing certain for them yet. */
  private inherited: Set<string> | undefined;
  /** A rejection halves the next response, which separates the valid resources from the invalid ones. */
  private batchMax = Infinity;
  private nameBytes = 0;
  private hasAnswer = false;
  /** What Envoy has not answered yet. One response at a time: a slow Envoy gets the newest state, not every one. */
  private awaited: { readonly nonce: string; readonly changes: Changes } | undefined;
  /** Envoy has been sent exactly these, so they need no further comparison. */
  private settled: ReadonlyMap<string, Resource> | undefined;

  /** The first request of a stream. Without names, it asks for everything. */
  constructor({ subscribe, initialVersions }: DeltaRequest) {
    this.names = new Set(subscribe.length === 0 ? [ALL] : subscribe);
    this.versions = new Map([...unanswered(subscribe), ...initialVersions]);
    if (initialVersions.size > 0) this.inherited = new Set(initialVersions.keys());
    for (const name of this.names) this.nameBytes += bytesOf(name);
  }

  get isTooLarge(): boolean {
    return this.nameBytes > NAME_BYTES_MAX;
  }

  get isWaiting(): boolean {
    return this.awaited !== undefined;
  }

  /** Who asks for a name again wants an answer, even if nothing has changed. */
  change({ subscribe, unsubscribe }: DeltaRequest): void {
    if (subscribe.length + unsubscribe.length === 0) return;
    this.settled = undefined;
    for (const name of [...subscribe, ...unsubscribe]) this.inherited?.delete(name);
    for (const name of unsubscribe) {
      if (this.names.delete(name)) this.nameBytes -= bytesOf(name);
      this.versions.delete(name);
    }
    for (const name of subscribe) {
      if (!this.names.has(name)) this.nameBytes += bytesOf(name);
      this.names.add(name);
    }
    for (const [name, version] of unanswered(subscribe)) this.versions.set(name, version);
  }

  /** The content of the response that Envoy answers. Undefined for an earlier response. */
  answered(nonce: string): Changes | undefined {
    if (nonce !== this.awaited?.nonce) return undefined;
    const { changes } = this.awaited;
    this.awaited = undefined;
    this.batchMax *= 2;
    return changes;
  }

  /** Depending on the error, Envoy has applied none of the response or a part of it. */
  rejected({ changed, removed }: Changes, culprit: string | undefined): void {
    if (changed.size === 0) return;
    this.batchMax = Math.ceil(changed.size / 2);
    this.resend([...changed.keys()].filter((name) => name !== culprit));
    for (const name of removed) if (this.wants(name)) this.versions.set(name, UNCONFIRMED);
  }

  resend(names: Iterable<string>): void {
    this.settled = undefined;
    for (const name of names) if (this.versions.has(name)) this.versions.set(name, UNCONFIRMED);
  }

  /** Envoy has dropped these. If it had them, it needs them again. */
  dropped(names: readonly string[]): void {
    if (names.length > 0) this.settled = undefined;
    for (const name of names) {
      this.inherited?.delete(name);
      if (this.versions.has(name)) this.versions.set(name, UNANSWERED);
    }
  }

  /** Ends the protection of inherited resources whose input has answered, or is now another one. */
  notice(resources: ReadonlyMap<string, Resource>): void {
    const { inherited } = this;
    if (!inherited) return;
    for (const name of inherited) {
      const resource = resources.get(name);
      if (!resource?.isProvisional || !canStandIn(this.versions.get(name)!, resource.version)) inherited.delete(name);
    }
    if (inherited.size === 0) this.inherited = undefined;
  }

  /** Whether there is nothing to send or to remove. */
  isSettled(resources: ReadonlyMap<string, Resource>): boolean {
    if (this.settled === resources) return true;
    if (this.needs({ changed: this.missing(resources), removed: this.surplus(resources) })) return false;
    this.settled = resources;
    this.batchMax = Infinity;
    return true;
  }

  /** What Envoy lacks, or has in another version. */
  missing(resources: ReadonlyMap<string, Resource>): ReadonlyMap<string, Resource> {
    const missing = new Map<string, Resource>();
    for (const [name, resource] of resources) {
      if (this.versions.get(name) === resource.version || !this.wants(name) || this.keeps(name)) continue;
      if (missing.set(name, resource).size >= this.batchMax) break;
    }
    return missing;
  }

  /** Names that do not exist, but that Envoy has or waits for. */
  surplus(resources: ReadonlyMap<string, Resource>): readonly string[] {
    const surplus: string[] = [];
    for (const name of this.versions.keys()) if (!resources.has(name)) surplus.push(name);
    return surplus;
  }

  /** Of the surplus, the names that Envoy waits for. */
  unknown(resources: ReadonlyMap<string, Resource>): readonly string[] {
    return this.surplus(resources).filter((name) => this.versions.get(name) === UNANSWERED);
  }

  /** Whether to send this. Who asks for everything also needs to know that there is nothing. */
  needs({ changed, removed }: Changes): boolean {
    return changed.size > 0 || removed.length > 0 || (!this.hasAnswer && this.names.has(ALL));
  }

  sent(nonce: string, changes: Changes): void {
    this.awaited = { nonce, changes };
    this.hasAnswer = true;
    this.settled = undefined;
    const { changed, removed } = changes;
    for (const [name, { version }] of changed) this.versions.set(name, version);
    for (const name of removed) this.versions.delete(name);
  }

  /** Returns whether Envoy keeps its own version in place of a provisional one. */
  keeps(name: string): boolean {
    return this.inherited?.has(name) === true;
  }

  wants(name: string): boolean {
    return this.names.has(ALL) || this.names.has(name);
  }
}

const unanswered = (names: readonly string[]): [string, string][] =>
  names.filter((name) => name !== ALL).map((name) => [name, UNANSWERED]);
